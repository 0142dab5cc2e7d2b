// The claims about leaders, elections and votes.
#include <algorithm>
#include <map>
#include <utility>

#include "tests/claims/counts.h"
#include "tests/claims/story/outcomes.h"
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
  book.claim("{1} leads term {2}", [](const Said& said, Reading& r) {
    return leads_term(r, r.names(said.node(1)), said.number(2));
  });
  book.claim("{1} wins the election of term {2}.",
             [](const Said& said, Reading& r) { return wins(r, said.node(1), said.number(2)); });
  book.claim("{1} is paused, so it still takes itself for the leader of term {2}.",
             [](const Said& said, Reading& r) {
               return leads_term(r, said.node(1), said.number(2)) &&
                      r.node(said.node(1)).state == sim::NodeState::kPaused;
             });
  book.claim("{1} has not heard of the new term, so it still acts as leader.",
             [](const Said& said, Reading& r) {
               const std::uint64_t term = r.node(r.run->leader(r.now())).term;
               return r.node(said.node(1)).leads() && r.node(said.node(1)).term < term &&
                      r.node(said.node(1)).runs() && !has_heard_of(r, said.node(1), term);
             });
}

// Returns the step's last fact by which the leader has become a follower for this reason, or null.
const Fact* step_down(const Reading& r, NodeId id, std::optional<raft::Reason> reason) {
  const auto ends_leading = [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.node == id && !is_win(fact) &&
           r.run->node(id, fact.event - 1).leads() && (!reason || fact.core.reason == reason);
  };
  // A node that resumes may change its role again in the same event.
  const Fact* last = r.fact(ends_leading);
  return last == nullptr ? nullptr : r.run->first(last->event, last->event, ends_leading);
}

void add_step_down_claims(StoryBook& book) {
  using enum raft::Reason;
  const auto because = [&](std::string_view key, std::optional<raft::Reason> reason) {
    book.claim(key, [reason](const Said& said, Reading& r) {
      return step_down(r, r.names(said.node(1)), reason) != nullptr &&
             !r.node(said.node(1)).leads();
    });
  };
  because("{1} steps down", std::nullopt);
  book.states_nothing({"a newer term beats an older one"});
}

void add_no_winner_claims(StoryBook& book) {
  using enum raft::Role;
  book.states_nothing(
      {"With pre-vote, a node raises its term only if a majority would vote for it.",
       "A node refuses a candidate whose log is behind its own.",
       "A candidate needs the votes of a majority."});
}

void add_contest_claims(StoryBook& book) {
  // The winners of the term stand in the memory as the question's nodes.
  book.claim("How many leaders does term {1} get?", [](const Said& said, Reading& r) {
    for (const Fact& fact : r.run->facts()) {
      if (is_win(fact) && fact.term.value == said.number(1)) r.memory->option.push_back(fact.node);
    }
    return true;
  });
  for (const auto& [key, winners] : std::map<std::string_view, std::size_t>{
           {"No leader", 0}, {"One leader", 1}, {"Two leaders", 2}}) {
    book.claim(key, [count = winners](const Said&, Reading& r) {
      return r.is_marked(r.memory->option.size() == count);
    });
  }
  for (const char* key : {"A node votes for both, so both count a majority."}) {
    book.claim(key, [](const Said&, Reading& r) {
      return r.run->leaders(r.now()).size() == 2 &&
             std::ranges::any_of(r.run->violations(), [&](const check::Violation& one) {
               return r.has(one.event) && one.property == check::Property::kVoteOnce;
             });
    });
  }
  book.claim("No candidate gets the votes of a majority, so the term stays without one.",
             [](const Said&, Reading& r) { return r.memory->option.empty(); });
  book.states_nothing({"Neither needs the other's vote: a majority is enough.",
                       "That holds only if each node keeps to one vote in a term.",
                       "A term has at most one leader, but it need not have one.",
                       "A majority counts all voters, so two candidates cannot both have one."});
}

void add_who_leads_claims(StoryBook& book) {
  book.claim("Who leads next?",
             [](const Said&, Reading& r) { return r.run->leaders(r.now()).size() <= 1; });
  book.claim("Who acts as leader a little later?", [](const Said&, Reading& r) {
    return std::ranges::all_of(r.run->leaders(r.now()),
                               [&](NodeId id) { return r.node(id).runs(); });
  });
  book.states_nothing({"Who believes that it leads a little later?",
                       "An election needs only a majority, not all nodes.",
                       "The others do not wait for the old leader: a majority can elect a new one.",
                       "Raft allows two leaders at once, as long as their terms differ.",
                       "A leader does not keep its role when a newer term begins.",
                       "A node that is not running sends no heartbeats, so the others replace it.",
                       "a candidate leads once a majority has voted for it"});
  book.claim("Each of them could win, and their random timers decide.",
             [](const Said&, Reading& r) {
               return r.memory->option.size() > 1 && one_leads(r, r.memory->option);
             });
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
  for (const char* key : {"No node", "Nobody, until all nodes run"})
    book.claim(
        key, [](const Said&, Reading& r) { return r.is_marked(r.run->leaders(r.now()).empty()); });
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
  book.claim("{1} is told to start an election, and does not wait for its timer.",
             [](const Said& said, Reading& r) {
               return last_win(r).node == said.node(1) && was_ordered(r, last_win(r));
             });
  book.claim(
      "A node refuses a candidate whose log is behind its own, so such a candidate gets no "
      "majority.",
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
  book.claim("Does {2} vote for {1} in term {3}?", [](const Said& said, Reading& r) {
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
  book.states_nothing({"A new term is not enough: the voter also compares the logs."});
  book.claim(
      "The log of {1} ends with entry {2} of term {3}, so it is behind that of {4}, which ends "
      "with entry {5} of term {6}.",
      [=](const Said& said, Reading& r) {
        const auto [asks, own] = logs_at(r, vote_of(r));
        return vote_of(r).core.peer == said.node(1) && vote_of(r).node == said.node(4) &&
               asks == EntryName{said.number(2), said.number(3)} &&
               own == EntryName{said.number(5), said.number(6)} && is_behind(asks, own);
      });
}

}  // namespace

void add_election_claims(StoryBook& book) {
  add_leader_claims(book);
  add_step_down_claims(book);
  add_no_winner_claims(book);
  add_contest_claims(book);
  add_who_leads_claims(book);
  add_vote_claims(book);
}

}  // namespace claims
