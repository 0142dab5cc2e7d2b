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
// Returns them as lines of a scenario's header.
std::string option_lines(const std::map<std::string, std::string>& options);

std::string print_saved(const Saved& saved);
// Takes every text that read_drawing() takes, and has its remarks and errors.
Result<Saved> read_saved(std::string_view text, std::string_view file,
                         std::vector<words::Phrase>* remarks = nullptr);

}  // namespace drawn
