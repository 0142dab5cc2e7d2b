// The file of a drawing (docs/formats.md). It is a scenario, so read_drawing() reads it, too.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/drawn/drawing.h"
#include "app/simulation/cluster/config.h"
#include "raft/result.h"

namespace drawn {

inline constexpr std::string_view kSavedEnding = ".raftlogs";

inline constexpr std::string_view kDialectKey = "dialect";

struct Saved {
  Drawing drawing;
  std::map<std::string, std::string> options;  // Raft's options, for all nodes, and kDialectKey
  bool operator==(const Saved&) const = default;
};

// Errors: kInvalidArgument for an option that does not exist, or does not fit.
Result<sim::ClusterConfig> config_with(const std::map<std::string, std::string>& options);
raft::Dialect dialect_in(const std::map<std::string, std::string>& options);
// Returns the line of a scenario's header, or nothing for etcd.
std::string dialect_line(raft::Dialect dialect);
// Returns the lines that start the drawing. In figure 2, each commit index starts at 0.
std::string start_lines(Drawing drawing, raft::Dialect dialect);
// Returns the `set` lines of the options.
std::string option_lines(const std::map<std::string, std::string>& options);

std::string print_saved(const Saved& saved);
// Takes every text that read_drawing() takes, and has its remarks and errors.
Result<Saved> read_saved(std::string_view text, std::string_view file,
                         std::vector<words::Phrase>* remarks = nullptr);

}  // namespace drawn
