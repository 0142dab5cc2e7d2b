// The claims of the main question of a point's draft: its premise holds, and the right option is
// the one that is marked.
#include <algorithm>

#include "tests/claims/story/outcomes.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

// Just one of the two options is right.
void either_option(StoryBook& book, std::string_view yes, std::string_view no,
                   const std::function<bool(const Reading&)>& holds) {
  book.claim(yes, [=](const Said&, Reading& r) { return r.is_marked(holds(r)); });
  book.claim(no, [=](const Said&, Reading& r) { return r.is_marked(!holds(r)); });
}

bool step_has(const Reading& r, story::PointKind kind, NodeId node) {
  return std::ranges::any_of(outcomes_of(*r.run, kind), [&](const RunOutcome& one) {
    return r.has(one.at) && one.node == node;
  });
}

NodeId asks_about(const Reading& r, NodeId node) { return r.memory->node = node; }

// True if the node has the entry before the step. The options are then about these two.
bool asks_about_entry(const Reading& r, NodeId node, std::uint64_t index) {
  r.memory->it = {{index, r.run->term_at(asks_about(r, node), index, r.from.events)}};
  return r.memory->it.front().term != 0;
}

bool still_has_entry(const Reading& r) {
  return r.run->holds(r.memory->node, r.memory->it.at(0), r.now());
}

// True if so many nodes, whichever they are, are just enough for the leader.
bool is_smallest_majority(const Reading& r, std::uint64_t count) {
  const std::vector<NodeId> all = r.run->nodes(r.now());
  return r.node(r.leader()).members.voters == all && count == all.size() / 2 + 1;
}

void add_leader_questions(StoryBook& book) {
  using enum story::PointKind;
  book.claim("{1} of the {2} nodes", [](const Said& said, Reading& r) {
    return r.is_marked(is_smallest_majority(r, said.number(1))) &&
           said.number(2) == r.run->nodes(r.now()).size();
  });
  book.claim("All {1} nodes", [](const Said& said, Reading& r) {
    return r.is_marked(is_smallest_majority(r, said.number(1))) &&
           said.number(1) == r.run->nodes(r.now()).size();
  });
  book.claim("The others elect a new leader. What does {1} do?", [](const Said& said, Reading& r) {
    return step_has(r, kTwoLeaders, asks_about(r, said.node(1)));
  });
  book.claim("Check-quorum is on, and no majority answers {1}. What does it do?",
             [](const Said& said, Reading& r) {
               return step_has(r, kCheckQuorum, asks_about(r, said.node(1)));
             });
  book.claim("The term of {1} rises, and the leader {2} hears of it. What does {2} do?",
             [](const Said& said, Reading& r) {
               return step_has(r, kDisruption, said.node(1)) &&
                      r.run->node(asks_about(r, said.node(2)), r.from.events).leads();
             });
  either_option(book, "It keeps its role", "It becomes a follower",
                [](const Reading& r) { return r.node(r.memory->node).leads(); });
  book.claim("{1} asks for votes. Does it win?", [](const Said& said, Reading& r) {
    return step_has(r, kRefusedCandidate, asks_about(r, said.node(1)));
  });
  book.claim(
      "Check-quorum is off, and only {1} cannot hear the leader {2}. Can {1} win an election?",
      [](const Said& said, Reading& r) {
        return asks_about(r, said.node(1)) != said.node(2) && step_has(r, kCutLink, said.node(2));
      });
  book.claim("An append of {1} does not fit the log of {2}. What does {1} do?",
             [](const Said& said, Reading& r) {
               return nullptr != r.fact([&](const Fact& fact) {
                 return fact.core.kind == raft::EventKind::kProgressLowered &&
                        fact.node == asks_about(r, said.node(1)) && fact.core.peer == said.node(2);
               });
             });
  either_option(book, "It tries again, further back", "It gives up leading",
                [](const Reading& r) { return r.node(r.memory->node).leads(); });
  book.claim("This read may use the lease of {1}. What does {1} do?",
             [](const Said& said, Reading& r) {
               return holds_lease(*r.run, asks_about(r, said.node(1)), r.now());
             });
  either_option(book, "It answers at once", "It first asks a majority", [](const Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.node == r.memory->node && fact.core.on_lease;
    });
  });
  either_option(book, "It wins", "It loses", [](const Reading& r) {
    return winner_of(*r.run, r.node(r.memory->node).term) == r.memory->node;
  });
  book.claim("{1} ask for votes in the same term. Must one of them win it?", [](const Said& said,
                                                                                Reading& r) {
    return std::ranges::any_of(outcomes_of(*r.run, kSplitVote), [&](const RunOutcome& one) {
      return has_parts_of(one, {.nodes = said.nodes(1)});
    });
  });
  book.claim("What does {1} do next?", [](const Said& said, Reading& r) {
    return r.run->node(asks_about(r, said.node(1)), r.from.events).state != sim::NodeState::kHalted;
  });
  either_option(book, "It stops itself", "It goes on as usual", [](const Reading& r) {
    return r.node(r.memory->node).state == sim::NodeState::kHalted;
  });
  book.claim("Whose majority counts during the change?",
             [](const Said&, Reading& r) { return !outcomes_of(*r.run, kJointChange).empty(); });
  book.claim("So {1} are a majority.", [](const Said& said, Reading& r) {
    return std::ranges::any_of(r.run->leaders(r.now()), [&](NodeId id) {
      return said.number(1) == r.node(id).members.voters.size() / 2 + 1;
    });
  });
  book.claim("{1} asks for votes.", [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      return fact.from.node == said.node(1) &&
             (fact.message_type == "vote" || fact.message_type == "pre-vote");
    });
  });
}

void add_entry_questions(StoryBook& book) {
  book.claim("{1} has missed entry {2}. What happens?", [](const Said& said, Reading& r) {
    return asks_about_entry(r, r.leader(), said.number(2)) &&
           !r.run->holds(asks_about(r, said.node(1)), r.memory->it.front(), r.from.events);
  });
  either_option(book, "The leader sends it again", "Its log keeps a gap", still_has_entry);

  book.claim("Can {1} commit the write?", [](const Said& said, Reading& r) {
    return r.node(asks_about(r, said.node(1))).leads();
  });
  either_option(book, "Yes, it is the leader", "No, it has to wait",
                [](const Reading& r) { return r.run->can_commit(r.memory->node, r.now()); });
  book.claim("Does the read get an entry in the log?", [](const Said&, Reading& r) {
    for (const sim::RequestView& one : r.run->requests()) {
      if (sim::is_read(one.request.operation) && r.has(r.run->ending(one)))
        r.memory->request = &one;
    }
    return r.memory->request != nullptr;
  });
  either_option(book, "No, the log stays as it is", "Yes, like a write",
                [](const Reading& r) { return r.run->entries_of(r.request()).empty(); });
  book.claim("What does {1} do with its entry {2}?", [](const Said& said, Reading& r) {
    return asks_about_entry(r, said.node(1), said.number(2));
  });
  either_option(book, "It keeps its own", "It takes the leader's instead", still_has_entry);
  book.claim("All nodes lose power. What happens to entry {1}?", [](const Said& said, Reading& r) {
    return r.run->running(r.now()).empty() &&
           std::ranges::any_of(r.run->nodes(r.now()), [&](NodeId id) {
             return asks_about_entry(r, id, said.number(1)) && still_has_entry(r);
           });
  });
  book.claim("What happens to entry {1} at {2}?", [](const Said& said, Reading& r) {
    return asks_about_entry(r, said.node(2), said.number(1));
  });
  either_option(book, "It survives on disk", "It is lost with the memory", still_has_entry);
  book.claim("What happens if {1} misses entry {2}?", [](const Said& said, Reading& r) {
    r.memory->it = {{said.number(2), r.run->term_at(r.leader(), said.number(2), r.now())}};
    return !r.run->holds(asks_about(r, said.node(1)), r.memory->it.front(), r.from.events);
  });
  book.claim("Will “{1}” be committed?", [](const Said& said, Reading& r) {
    for (const sim::RequestView& one : r.run->requests()) {
      if (shows(said.text(1), sim::describe(one.request)) && one.call_event <= r.now())
        r.memory->it = r.run->entries_of(one);
    }
    return !r.memory->it.empty();
  });
  either_option(book, "Yes, a leader has taken it", "No, it is lost",
                [](const Reading& r) { return r.run->any_committed(r.memory->it, r.run->end()); });
}

void add_store_questions(StoryBook& book) {
  book.claim("The nodes drop old entries. What happens to the value of {1}?",
             [](const Said& said, Reading& r) {
               return r.node(r.leader()).first > 1 &&
                      value_in_store(*r.run, r.leader(), said.text(1), r.now());
             });
  book.claim(
      "{1} does not lead. What does it do with the write?",
      [](const Said& said, Reading& r) { return !r.node(asks_about(r, said.node(1))).leads(); });

  either_option(book, "It refuses the write", "It commits the write", [](const Reading& r) {
    return step_has(r, story::PointKind::kRedirect, r.memory->node);
  });
  book.claim("The client sends “{1}” again. How often does it take effect?", [](const Said& said,
                                                                                Reading& r) {
    for (const sim::RequestView& one : r.run->requests()) {
      if (shows(said.text(1), sim::describe(one.request)) && r.run->entries_of(one).size() > 1)
        r.memory->request = &one;
    }
    return r.memory->request != nullptr;
  });
  either_option(book, "Twice", "Once", [](const Reading& r) {
    const sim::Request& write = r.request().request;
    return value_in_store(*r.run, r.leader(), write.key, r.now())
        .value_or("")
        .ends_with(write.value + write.value);
  });
}

// The premise of the question, or a rule of Raft, decides these options.
void add_settled_options(StoryBook& book) {
  for (const char* key : {"No, all can lose", "That of both lists", "It stays in the store"})
    book.claim(key, [](const Said&, Reading& r) { return r.is_marked(true); });
  for (const char* key :
       {"Yes, the one with the most votes", "That of the old voters", "That of the new voters",
        "It goes with its entry", "The client must repeat it", "It passes it to the leader",
        "It takes the follower's log"})
    book.claim(key, [](const Said&, Reading& r) { return r.is_marked(false); });
  book.states_nothing(
      {"That is a majority, and any two majorities share a node.",
       "Then a single crash would stop the cluster.",
       "A node learns of a new term only from a message.",
       "After an election timeout without a majority, it gives up by itself.",
       "A leader does that only without check-quorum.",
       ("By §6 of the paper the voters would ignore it, but here they do that only with "
        "check-quorum."),
       "That is the answer by §6 of the paper. Here its newer term gets the votes.",
       "A log that differs does not end a leader's term.",
       "While its lease lasts, no other leader can commit a write.",
       "A leader needs that only without a lease.",
       "A log has no gaps: each entry follows the one before it.",
       "A client talks only to the leader, which has the entry.",
       "Raft protects only committed entries.",
       "A leader commits only entries of its own log.",
       "A learner gets the log, but no vote.",
       "A read changes nothing. The leader only makes sure that it still leads.",
       "That would be safe, too, but each read would cost a write to the disks.",
       "Entries flow only from the leader to its followers.",
       "A node writes an entry to its disk before it confirms it.",
       "A crash takes the role and the timers, but the log is on the disk.",
       "A node drops only entries that it has applied.",
       "Only a leader appends new entries, so the client has to ask the leader.",
       "Each request has a number, so the nodes recognise the repeat.",
       "The log may have it twice, but the store skips the repeat.",
       "A node that has switched already would count other voters.",
       "A node that has not switched yet would count other voters.",
       "Raft tolerates a node that stops, but not one that goes on with wrong data.",
       "The others rely on what a node has confirmed."});
  book.states_nothing({"How many nodes must vote for the next leader?",
                       "How many nodes must store a write before it counts?"});
}

}  // namespace

void add_main_question_claims(StoryBook& book) {
  add_leader_questions(book);
  add_entry_questions(book);
  add_store_questions(book);
  add_settled_options(book);
}

}  // namespace claims
