// The nodes' databases as files in a folder: n1.sqlite and so on. The command `disk extract` writes
// them. The header line `disk-images` and the command `disk boot` start a cluster from them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/checks/history.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"
#include "raft/result.h"

namespace session {

// Returns the path of the node's file, such as FOLDER/n1.sqlite.
std::string database_path(const std::string& folder, std::size_t node);
// Returns the last names of the paths, for a message: "n1.sqlite, n3.sqlite".
std::string file_names(const std::vector<std::string>& paths);

// Reads n1.sqlite, n2.sqlite and so on, or their next_set.h; there must be at least one. Does not
// follow symbolic links or check the content. Errors: kNotFound, kIo or kCorruption, naming the
// file.
Result<DiskImages> read_disk_images(const std::string& folder);

// Reads or writes one whole database. Errors: those of read_file() and write_file(), and
// kUnavailable while a run uses that folder.
Result<std::string> read_database(const std::string& file);
Status write_database(const std::string& file, std::string_view bytes);

// True if `disk-images NAME` in that scenario file leads to these databases.
bool folder_has_images(const std::string& scenario, const std::string& name,
                       const DiskImages& images);
// Names a folder beside the scenario or lesson that is free, or has these databases already: if
// STEM-disks has other files, it takes STEM-disks-2, and so on.
std::string folder_for_images(const std::string& scenario, const DiskImages& images);
// Writes the databases into that folder, and returns its name.
Result<std::string> write_images_beside(const std::string& scenario, const DiskImages& images);

// Checks that a node can start from each image. Errors: kCorruption, naming the node and the
// problem.
Status check_disk_images(const DiskImages& images);

// Describes the initial content of a newly booted cluster's databases as writes without a client.
std::vector<check::Operation> earlier_writes(const sim::ClusterView& booted);

// Returns the clients' requests and answers so far. The history starts with the databases' content
// at boot. Each stored key appears as a put without a client. Each log entry that no node had
// applied appears as a write with an unknown outcome.
check::History history_of(Session& session);

// Returns `config` in the dialect of the databases. Without any, it keeps its own.
sim::ClusterConfig with_dialect_of(const DiskImages& images, sim::ClusterConfig config);

}  // namespace session
