// The answer to "why", as the record of decisions gives it: one sentence, and a short chain of
// decisions back to the user's command.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/why/question.h"
#include "app/simulation/cluster/time.h"

namespace why {

inline constexpr std::size_t kMostLinks = 6;

// The decisions of one node in one event, and equal ones of other nodes.
struct Link {
  sim::Position at;
  Question question;       // asks for this link's own causes
  std::string rule;        // its name in JSON
  raft::NodeId node;       // 0 for a command, a client and the network
  std::uint64_t fact = 0;  // 0 if no fact tells it
  words::Phrase text;      // a clause
  words::Phrase values;    // what the rule has compared, as sentences; may be empty
  std::string command;     // the user's line in this event; may be empty
  std::size_t line = 0;    // of that command in a scenario; 0: not known
  // Its part in the chain's sentence.
  bool is_root = false, decides = false, is_second = false, is_head = false;
  bool is_repair = false;  // of the root's fault
  bool is_loss = false, is_refusal = false, is_usual = false;
  bool only_breaks = false;  // a fault that has taken nothing from a log
  bool has_effect = false;   // it has led to another link that is no loss
  bool is_told = false;      // the answer's reason says the same
  std::vector<words::Phrase> principles{};
  std::optional<sim::Position> root{};  // of a loss: the command behind it
};

// A command that has broken something which the walk has come across.
struct Suspect {
  sim::Position at;
  std::vector<words::Phrase>
      obstacles{};  // the clauses that name what it has broken, if that lasts
};

struct Chain {
  std::vector<Link> links{};  // oldest first
  words::Phrase because{};    // a clause; empty if no decision is known
  // Clauses about what is missing, which no decision tells: a message on its way, an entry.
  std::vector<words::Phrase> lacks{};
  std::vector<words::Phrase> principles{};  // clauses, the nearest first
  words::Phrase difference{};  // sentences: how the deciding rule differs from the paper
  std::vector<Suspect> suspects{};
  std::vector<std::string> remedies{};  // options that are off, with which it may not have happened
};

// Returns the clause that sums up the links. It is empty if none of them decides.
words::Phrase because_of(const std::vector<Link>& links);

}  // namespace why
