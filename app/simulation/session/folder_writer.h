// Replaces all databases of a folder, so that it opens as the old set or as the new one wherever
// the program is killed (docs/storage.md, "A kept folder"). It never calls SQLite, whose current
// disk and random numbers belong to the simulation. So any thread may use it.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/session/next_set.h"
#include "app/simulation/session/recording.h"
#include "app/support/words/phrase.h"
#include "raft/result.h"
#include "storage/folder_lock.h"

namespace session {

// A hash of `next-set`, and then one of each node's file. 0: there is no such file.
using FolderContents = std::array<std::uint64_t, sim::kMaxNodes + 1>;
FolderContents contents_of_folder(const std::string& folder);
// Returns the path of the file that has this place in FolderContents.
std::string path_in_folder(const std::string& folder, std::size_t place);

class FolderWriter {
 public:
  // What went wrong, and what the user can do about it. Nullopt means success.
  using Problem = std::optional<words::Phrase>;
  // Called before each change to the disk. If it returns an errno, that change fails with it.
  using BeforeStep = std::function<int()>;

  // Creates and locks the folder. Errors: kUnavailable if another run uses it, kIo.
  static Result<FolderWriter> open(const std::string& folder, BeforeStep before_step = {});

  // The files as this writer has found or left them. It replaces no others.
  const FolderContents& contents() const { return contents_; }
  // How many databases it has written again because another program had removed them.
  std::size_t restored() const { return restored_; }
  // Writes only if a file differs. After a problem, a later call can succeed. While a file is
  // locked it writes nothing, unless this is the `last` call: then `next-set` keeps the images.
  Problem write(const DiskImages& images, bool last = false);

 private:
  struct Plan;
  FolderWriter(std::string folder, storage::FolderLock lock, BeforeStep before_step);
  // These four return 0 or an errno.
  int step(const std::function<int()>& change) const;
  int put_whole(const std::string& path, const std::vector<std::string_view>& parts) const;
  int patch(int file, std::string_view old, std::string_view image) const;
  int remove_all(const std::vector<std::string>& paths) const;
  Problem check_unchanged(std::size_t node, std::uint64_t hash) const;
  Problem make_plan(const DiskImages& images, Plan& plan) const;
  Problem save_doubtful_files();
  Problem put_next_set(const DiskImages& images, const ReplacedFiles& replaced);
  Problem replace(std::size_t node, std::string_view image);
  Problem update(std::size_t node, std::string image);

  std::string folder_;
  storage::FolderLock lock_;
  BeforeStep before_step_;
  FolderContents contents_;
  bool inherits_set_;  // an earlier writer has left `next-set`, and this one has not yet read it
  std::size_t restored_ = 0;
};

// Completes an update that a kill has interrupted. Call it before changing single files of the
// folder. Errors: kCorruption if the update was written for other files, and those of
// read_next_set() and FolderWriter::open().
Status finish_next_set(const std::string& folder);

}  // namespace session
