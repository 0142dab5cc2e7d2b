// The teller's words for a command that has been given. They need no knowledge of the scenario
// language. orders.h has the words that ask for a command.
#pragma once

#include <string>

#include "app/simulation/analysis/reach.h"
#include "app/simulation/cluster/command.h"
#include "app/support/words/phrase.h"

namespace words {

// None of these ends with a full stop.
struct CommandWords {
  Phrase title{};    // short: "The clock of n1 changes"
  Phrase deed{};     // with the values: "The clock of n1 runs at 50 % of normal speed"
  Phrase meaning{};  // explains a mistake or an option; may be empty
};

// `line` is the command as scenario::print() writes it. A command may have no effect, so the words
// never claim one. Requests, and commands that stop or start a node, are only quoted, because their
// facts tell them better.
CommandWords command_words(const sim::Command& command, const std::string& line);

// Tells what a `heal` or a `mend` has done.
Phrase repair_words(analysis::Repair repair);
Phrase repair_label(analysis::Repair repair);
// The label of a command that cuts links: "n1 is cut off".
Phrase cut_label(const sim::Command& command);
// Tells that the network has fallen into these parts.
Phrase parts_words(const std::vector<std::vector<raft::NodeId>>& parts);
// What a change of members is to do, as in "The leader is asked to …": "make n4 a voter".
Phrase change_words(const raft::ConfChange& change);

}  // namespace words
