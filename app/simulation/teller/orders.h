// The teller's words that ask for a command: on a button, in a lesson's task, or as a puzzle's
// move. They need no knowledge of the scenario language.
#pragma once

#include <string>

#include "app/simulation/cluster/command.h"
#include "app/support/words/phrase.h"

namespace sim {
struct ClusterView;
struct MessageView;
}  // namespace sim

namespace words {

// What is known about the moment of an order. Without it, the words are true at any moment.
struct OrderSetting {
  const sim::ClusterView* view = nullptr;  // just before the command
  raft::NodeId leader{};                   // 0 unless exactly one node leads
};

// Returns an order without a full stop, such as "Cut off the leader n2". lesson::Attempt
// accepts all that it describes. So if the command has an option without words, the order also
// quotes `line`, which is the command as scenario::print() writes it.
std::string order_words(const sim::Command& command, const std::string& line,
                        const OrderSetting& setting = {});

// The same with a view, for a goal.
Phrase order_phrase(const sim::Command& command, const std::string& line,
                    const sim::ClusterView& view);
// The same for a button, which gives the command itself, and so needs fewer words.
Phrase button_words(const sim::Command& command, const sim::ClusterView& view);

// The same for a move of a puzzle. `message` is the one that the move delivers, or null. A crash
// restarts the node at once, and erases its disk if the puzzle has `lost_disks`.
std::string move_words(const sim::Command& move, const sim::MessageView* message, bool lost_disks);

}  // namespace words
