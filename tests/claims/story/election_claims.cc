// The claims about leaders, elections and votes.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

bool leads_term(const Reading& r, NodeId id, std::uint64_t term) {
  return r.node(id).leads() && r.node(id).term == term;
}

bool is_win(const Fact& fact) {
  return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader;
}

// Returns the win of the node that leads at the end. Throws if it is not in the step.
const Fact& last_win(const Reading& r) {
  const Fact* win =
      r.fact([&](const Fact& fact) { return is_win(fact) && fact.node == r.run->leader(r.now()); });
  if (win == nullptr) throw std::invalid_argument("the leader has won no election in this step");
  return *win;
}

// True if a command or a handover has started the election, and no timer.
bool was_ordered(const Reading& r, const Fact& win) {
  const Fact* start = r.run->last(0, win.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.node == win.node &&
           (fact.core.reason == raft::Reason::kElectionTimeout ||
            fact.core.reason == raft::Reason::kAskedToCampaign);
  });
  return start != nullptr && start->core.reason == raft::Reason::kAskedToCampaign;
}

bool is_behind(EntryName one, EntryName other) {
  return std::pair(one.term, one.index) < std::pair(other.term, other.index);
}

// True if by their logs a majority could vote for the node.
bool log_can_win(const Reading& r, NodeId id, Event at) {
  const NodeState& own = r.run->node(id, at);
  return is_majority(own.members, [&](NodeId voter) {
    return !is_behind(own.last_entry(), r.run->node(voter, at).last_entry());
  });
}

bool majority_runs(const Reading& r, Event at) {
  const std::vector<NodeId> up = r.run->running(at);
  return std::ranges::any_of(up, [&](NodeId id) {
    const raft::ConfState& members = r.run->node(id, at).members;
    return votes_in(members, id) &&
           is_majority(members, [&](NodeId voter) { return lists(up, voter); });
  });
}

bool has_heard_of(const Reading& r, NodeId id, std::uint64_t term) {
  return nullptr != r.run->last(0, r.now(), [&](const Fact& fact) {
    return fact.kind == FactKind::kReceive && fact.node == id && fact.content != nullptr &&
           fact.content->type != raft::MessageType::kPreVote && fact.content->term.value >= term;
  });
}

// "n2 or n4" says that one of them leads, and that chance decides which.
bool one_leads(const Reading& r, const std::vector<NodeId>& nodes) {
  if (std::ranges::none_of(nodes, [&](NodeId id) { return r.node(id).leads(); })) return false;
  if (nodes.size() == 1) return true;
  const Fact& win = last_win(r);
  return !was_ordered(r, win) && std::ranges::all_of(nodes, [&](NodeId id) {
    const NodeState& rival = r.run->node(id, win.event - 1);
    return id == win.node ||
           (rival.runs() && votes_in(rival.members, id) && log_can_win(r, id, win.event - 1));
  });
}

void add_leader_claims(StoryBook& book) {
  book.claim("{1} wins term {2}", [](const Said& said, Reading& r) {
    return wins(r, said.node(1), said.number(2)) && leads_term(r, said.node(1), said.number(2));
  });
  book.claim("{1} wins the election of term {2}.",
             [](const Said& said, Reading& r) { return wins(r, said.node(1), said.number(2)); });
  book.claim("Two leaders",
             [](const Said&, Reading& r) { return r.run->leaders(r.now()).size() == 2; });
  for (const char* key : {"{1} leads term {2}.", "{1} still acts as leader of term {2}."}) {
    book.claim(key, [](const Said& said, Reading& r) {
      return leads_term(r, said.node(1), said.number(2));
    });
  }
  book.claim("Both {1} and {2} lead term {3}.", [](const Said& said, Reading& r) {
    return said.node(1) != said.node(2) && leads_term(r, said.node(1), said.number(3)) &&
           leads_term(r, said.node(2), said.number(3));
  });
  book.claim("{1} has not heard of term {2}, and still acts as leader of term {3}.",
             [](const Said& said, Reading& r) {
               return leads_term(r, said.node(1), said.number(3)) &&
                      r.node(r.run->leader(r.now())).term == said.number(2) &&
                      !has_heard_of(r, said.node(1), said.number(2));
             });
  book.claim("{1} has not heard of the new term, so it still acts as leader.",
             [](const Said& said, Reading& r) {
               const std::uint64_t term = r.node(r.run->leader(r.now())).term;
               return r.node(said.node(1)).leads() && r.node(said.node(1)).term < term &&
                      !has_heard_of(r, said.node(1), term);
             });
}

void add_leaderless_claims(StoryBook& book) {
  book.claim("An election needs {1} votes, and only {2} of {3} nodes can vote.",
             [](const Said& said, Reading& r) {
               return !majority_runs(r, r.now()) && said.number(1) == said.number(3) / 2 + 1 &&
                      r.run->running(r.now()).size() == said.number(2) &&
                      r.run->nodes(r.now()).size() == said.number(3);
             });
  const auto had_none = [](const Reading& r) {
    return r.run->leaders(r.from.events).empty() && r.fact(is_win) == nullptr;
  };
  book.claim("A majority runs again, but it has no leader yet.", [=](const Said&, Reading& r) {
    return had_none(r) && !majority_runs(r, r.from.events) && majority_runs(r, r.now());
  });
  book.claim("No node leads yet.", [=](const Said&, Reading& r) { return had_none(r); });
  book.claim("Nothing can commit until a node wins an election.",
             [](const Said&, Reading& r) { return r.run->leaders(r.now()).empty(); });
}

void add_who_leads_claims(StoryBook& book) {
  book.claim("Who leads after the next step?",
             [](const Said&, Reading& r) { return r.run->leaders(r.now()).size() <= 1; });
  book.states_nothing({"Who acts as leader after the next step?"});
  // Outside an option, these are just names.
  for (const char* key : {"{1}", "{1} or {2}"}) {
    book.claim(key, [](const Said& said, Reading& r) {
      if (!r.marked) return true;
      std::vector<NodeId>& nodes = r.memory->option = said.nodes(1);
      if (said.key() != "{1}") nodes.push_back(said.node(2));
      const bool has_leader = lists(nodes, r.run->leader(r.now()));
      return r.is_marked(has_leader) && (!has_leader || one_leads(r, nodes));
    });
  }
  book.claim("No node",
             [](const Said&, Reading& r) { return r.is_marked(r.run->leaders(r.now()).empty()); });
  book.claim("Still {1}", [](const Said& said, Reading& r) {
    return r.run->node(said.node(1), r.from.events).leads() &&
           r.is_marked(r.node(said.node(1)).leads());
  });
  book.claim("Only {1}", [](const Said& said, Reading& r) {
    return r.is_marked(r.run->leaders(r.now()).size() == 1 && one_leads(r, said.nodes(1)));
  });
  book.claim("{1}, and also {2}", [](const Said& said, Reading& r) {
    return r.is_marked(r.run->leaders(r.now()).size() == 2 && one_leads(r, said.nodes(1)) &&
                       one_leads(r, said.nodes(2)));
  });
  book.claim("{1} no longer acts as leader.",
             [](const Said& said, Reading& r) { return !r.node(said.node(1)).leads(); });
  book.claim("{1} is not running.",
             [](const Said& said, Reading& r) { return !r.node(said.node(1)).runs(); });
  book.claim("{1} is told to start an election, and does not wait for its timer.",
             [](const Said& said, Reading& r) {
               return last_win(r).node == said.node(1) && was_ordered(r, last_win(r));
             });
  book.claim(
      "Too many nodes have a log that is more up to date, and a node votes for no log that is "
      "behind its own.",
      [](const Said&, Reading& r) {
        return std::ranges::none_of(
            r.memory->option, [&](NodeId id) { return log_can_win(r, id, last_win(r).event - 1); });
      });
}

// A node that resumes handles many messages in one event, so an append may come just before.
EntryName log_end_at(const Reading& r, const Fact& at) {
  const Fact* append = r.run->last(at.event, at.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kAppend && fact.node == at.node && fact.id < at.id;
  });
  if (append == nullptr) return r.run->node(at.node, at.event - 1).last_entry();
  return {append->entries.back()->index.value, append->entries.back()->term.value};
}

// Returns the end of the candidate's log as its request gave it, and that of the voter's log.
std::pair<EntryName, EntryName> logs_at(const Reading& r, const Fact& vote) {
  const Fact* sent = r.run->last(0, vote.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate &&
           fact.node == vote.core.peer && fact.term == vote.term;
  });
  if (sent == nullptr) throw std::invalid_argument("nobody has asked for this vote");
  return {log_end_at(r, *sent), log_end_at(r, vote)};
}

void add_vote_claims(StoryBook& book) {
  book.claim("{1} asks {2} for its vote in term {3}. What does {2} answer?", [](const Said& said,
                                                                                Reading& r) {
    r.memory->vote = r.run->first(r.from.events + 1, r.now(), [&](const Fact& fact) {
      return fact.kind == FactKind::kVote && !fact.core.pre_vote &&
             fact.core.reason != raft::Reason::kTermOlder && fact.core.peer == said.node(1) &&
             fact.node == said.node(2) && fact.term.value == said.number(3);
    });
    return r.memory->vote != nullptr;
  });
  const auto vote_of = [](const Reading& r) -> const Fact& {
    if (r.memory->vote == nullptr) throw std::invalid_argument("there is no such vote");
    return *r.memory->vote;
  };
  for (const bool grants : {true, false}) {
    book.claim(grants ? "It grants its vote" : "It refuses", [=](const Said&, Reading& r) {
      return r.is_marked(vote_of(r).core.granted == grants);
    });
  }
  book.claim(
      "At the vote, the log of {1} ends with entry {2} of term {3}, and that of {4} with entry {5} "
      "of term {6}.",
      [=](const Said& said, Reading& r) {
        const auto [asks, own] = logs_at(r, vote_of(r));
        return vote_of(r).core.peer == said.node(1) && vote_of(r).node == said.node(4) &&
               asks == EntryName{said.number(2), said.number(3)} &&
               own == EntryName{said.number(5), said.number(6)};
      });
  book.claim("So {1} is not behind, and {2} grants its vote.", [=](const Said&, Reading& r) {
    const auto [asks, own] = logs_at(r, vote_of(r));
    return !is_behind(asks, own) && vote_of(r).core.granted;
  });
  book.claim("A node votes for no log that is behind its own.", [=](const Said&, Reading& r) {
    const auto [asks, own] = logs_at(r, vote_of(r));
    return is_behind(asks, own) && vote_of(r).core.reason == raft::Reason::kLogOlder;
  });
}

}  // namespace

void add_election_claims(StoryBook& book) {
  add_leader_claims(book);
  add_leaderless_claims(book);
  add_who_leads_claims(book);
  add_vote_claims(book);
}

}  // namespace claims
