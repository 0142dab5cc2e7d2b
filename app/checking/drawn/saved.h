// The file of a drawing (docs/formats.md). It is a scenario, so read_drawing() reads it, too.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/drawn/drawing.h"
#include "raft/result.h"

namespace drawn {

inline constexpr std::string_view kSavedEnding = ".raftlogs";

struct Saved {
  Drawing drawing;
  std::map<std::string, std::string> options;  // Raft's options, for all nodes
  bool operator==(const Saved&) const = default;
};

std::string print_saved(const Saved& saved);
// Takes every text that read_drawing() takes, and has its remarks and errors.
Result<Saved> read_saved(std::string_view text, std::string_view file,
                         std::vector<words::Phrase>* remarks = nullptr);

}  // namespace drawn
