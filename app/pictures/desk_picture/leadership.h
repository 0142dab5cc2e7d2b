// Describes the leader for the headlines of the window and of exports.
#pragma once

#include <cstdint>
#include <string>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace scene {

enum class Leadership : std::uint8_t {
  kUnknown,  // the trace reports no roles
  kNobody,
  kSeveral,     // several leaders, and a lesson asks which one is current
  kOlderTerm,   // some node is in a newer term than the leader
  kNoMajority,  // the leader reaches too few voters to commit
  kLeads,
};
// True if a lesson hides how many nodes make a majority.
bool covers_majority(const sim::ClusterView& view);
// True for a leader that is cut off, unless a lesson hides that.
bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node);

Leadership leadership_of(const sim::ClusterView& view);

// Returns the names of all leaders other than `except`, separated by spaces.
std::string leader_names(const sim::ClusterView& view, sim::NodeId except = {});

// Returns the text after the word "leader" in a headline, such as "n1" or "n1, no majority".
words::Phrase leader_words(const sim::ClusterView& view);
// Returns the start of demo mode's headline, such as "n1 leads term". The highest term follows it.
words::Phrase words_before_term(const sim::ClusterView& view);

}  // namespace scene
