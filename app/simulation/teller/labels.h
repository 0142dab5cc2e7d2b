// Short words for nodes, messages, log entries and numbers. Pictures and sentences both use them.
#pragma once

#include <cstdint>
#include <string>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"
#include "raft/message.h"

namespace words {

// Returns the node's name, such as "n3". For node 0, returns "none" in the user's language.
std::string node_label(raft::NodeId node);
// Returns the name of a node or a client, such as "n3" or "c1". Returns "*" for neither.
std::string endpoint_name(const sim::Endpoint& endpoint);
// Returns a short label for a message, such as "asks for a vote" or "n3 holds 20".
std::string message_words(const sim::MessageView& message);

// The node's role as the screen shows it: "leader", "down", "paused", …
Phrase role_words(const sim::NodeView& node);
std::string role_label(const sim::NodeView& node);

// Returns "x=1", "no-op" or "+n6". Long keys and values are cut.
std::string entry_label(const raft::Entry& entry);
// The same for a narrow card: a compaction does not say how far it goes.
std::string brief_entry_label(const raft::Entry& entry);
// Returns "x=1".
std::string value_label(const std::string& key, const std::string& value);

// Returns the number as text, a dash if a trace omits it, or a question mark if a lesson hides it.
std::string figure_text(std::uint64_t value, sim::Untold untold);
// Returns the term of an entry or a leader as text. Neither can have term 0, so that means unknown
// and gives a question mark.
std::string term_text(raft::Term term);
// Groups the digits in threes: "18 442".
std::string grouped(std::uint64_t number);

}  // namespace words
