// Can these logs occur? A yes has a run, and a no has a rule.
#pragma once

#include "app/checking/drawn/reign.h"

namespace drawn {

// A value in the drawing.
struct Cell {
  enum class Kind : std::uint8_t { kEntry, kTerm, kVote, kCommit };
  std::size_t place = 0;
  Kind kind = Kind::kEntry;
  std::size_t index = 0;  // of an entry
  bool operator==(const Cell&) const = default;
};

struct Occurrence {
  std::optional<bool> can;  // nullopt: not known
  words::Phrase reason{};   // whole sentences, without the yes or no
  // For a no:
  words::Phrase rule{};
  std::vector<Cell> cells{};
  // For a yes. The run always ends in the drawn logs and terms.
  Reigns reigns{};
  bool covers_votes = false, covers_commits = false;
};

// Takes the drawing as it stands: these are all nodes, and they are in these terms.
Occurrence can_occur(const Drawing& drawing);
// Is true if can_occur() says yes, and is quicker.
bool surely_occurs(const Drawing& drawing);
// False if the logs break a rule that no term and no further node can mend.
bool logs_fit_together(const Drawing& drawing);

// Returns a warning if the `boot` lines cannot occur, and else an empty phrase.
words::Phrase warning_about_start(const sim::ClusterConfig& config);

}  // namespace drawn
