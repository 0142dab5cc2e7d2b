#include "app/explaining/why/origins.h"

#include <algorithm>

#include "app/explaining/explain/causes.h"
#include "app/explaining/explain/entry_words.h"
#include "app/explaining/why/last_leader.h"
#include "app/explaining/why/unreported.h"
#include "app/simulation/checks/model.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"
#include "kv/command.h"

namespace why {
namespace {

bool is_boot(const Fact& fact) {
  return fact.kind == FactKind::kStart || fact.kind == FactKind::kRestart;
}

const Fact* latest_at(const Moment& moment, const NodeView& node,
                      const std::function<bool(const Fact&)>& fits) {
  return moment.latest([&](const Fact& fact) { return fact.node == node.id && fits(fact); });
}

// Returns the oldest fact from which on the node has had the value that `same` compares. Returns
// null if it has had it from the boot on, or for longer than the facts reach.
const Fact* first_showing(const Moment& moment, const NodeView& node,
                          const std::function<bool(const Fact&)>& same) {
  const Fact* first = nullptr;
  const Fact* other = latest_at(moment, node, [&](const Fact& fact) {
    if (!check::tells_state(fact)) return false;
    if (same(fact)) first = &fact;
    return first != &fact && first != nullptr;
  });
  return other != nullptr || (moment.is_trace() && moment.whole_run) ? first : nullptr;
}

// `state` says what the node has now. `how` describes `origin`, the fact that brought that about.
// Without such a fact, the value comes from the disk that the node booted from, or is too old.
Answer traced(const Moment& moment, const NodeView& node, const Phrase& state, const Fact* origin,
              const std::function<Phrase()>& how,
              const std::function<bool(const Fact&)>& same = {}) {
  Answer answer;
  // An own core and a trace may change a value without a fact about that.
  const Fact* shown = origin == nullptr && same && !moment.is_built_in()
                          ? first_showing(moment, node, same)
                          : nullptr;
  if (shown != nullptr) {
    answer.reason =
        phrase("{1}; the run first shows that at tick {2}", state, tick_text(shown->at));
    add_event(answer, shown);
  } else if (origin == nullptr && moment.is_trace() && moment.whole_run) {
    answer.reason = state;
  } else if (origin == nullptr && moment.whole_run) {
    answer.reason = phrase("{1}: it read that from its disk when the run began", state);
  } else if (origin == nullptr) {
    const Fact& oldest = moment.facts.front();
    answer.reason = phrase("{1}, since before tick {2}", state, tick_text(oldest.at));
    answer.more.push_back(phrase("go back to that tick and ask again to see the cause"));
    add_event(answer, &oldest);
  } else {
    answer.reason = phrase("{1}: at tick {2} {3}", state, tick_text(origin->at),
                           is_boot(*origin) ? phrase("it read that from its disk") : how());
    for (const Fact* cause : explain::causes_of(moment.facts, origin->id, kLongestChain))
      add_event(answer, cause);
  }
  if (node.state == sim::NodeState::kDown && moment.is_trace()) {
    answer.more.push_back(phrase("{1} is down", node.id));
  } else if (node.state == sim::NodeState::kDown) {
    answer.more.push_back(phrase("{1} is down, so this is what its disk holds", node.id));
  }
  return answer;
}

// A node that has no value has no origin either.
Answer nothing(const NodeView& node, const Phrase& state) {
  Answer answer{.holds = false, .reason = state};
  if (node.state == sim::NodeState::kDown && !node.reason.empty())
    answer.reason = phrase("{1} is down, and its disk cannot be read", node.id);
  return answer;
}

const Fact* term_change(const Moment& moment, const NodeView& node) {
  const Fact* change = latest_at(moment, node, [&](const Fact& fact) {
    return fact.kind == FactKind::kTerm && fact.core.term == node.term;
  });
  if (change != nullptr || !moment.is_trace()) return change;
  // A trace may have no lines of the kind `term`.
  const Fact* start = latest_at(moment, node, [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate &&
           fact.term == node.term;
  });
  if (start != nullptr) return start;
  const Fact* first =
      first_showing(moment, node, [&](const Fact& fact) { return fact.term == node.term; });
  return first != nullptr && node.term.value != 0 &&
                 (is_boot(*first) || bringer_of_term(moment, *first) != nullptr)
             ? first
             : nullptr;
}

Phrase how_term_changed(const Moment& moment, const Fact& change) {
  switch (reason_of(moment, change)) {
    case raft::Reason::kElectionTimeout:
      return phrase("its election timer fired, and it started an election");
    case raft::Reason::kAskedToCampaign:
      if (const Fact* order = timeout_now_behind(moment, change))
        return phrase("{1} handed over to it, and it started an election", order->from.node);
      return phrase("it was told to start an election");
    case raft::Reason::kWonElection:
      return phrase("it won a pre-vote, and started an election");
    case raft::Reason::kHigherTermSeen:
      return phrase("it saw that term in {1}", message_name(bringer_of_term(moment, change)));
    default:
      break;
  }
  if (!starts_election(moment, change)) return phrase("it moved to that term");
  const Fact* arrival = arrival_behind(moment, change);
  return arrival != nullptr
             ? phrase("it started an election when it received {1}", message_name(arrival))
             : phrase("it started an election");
}

// The node's term, or its vote for itself.
Answer from_term_change(const Moment& moment, const NodeView& node, const Phrase& state,
                        const std::function<bool(const Fact&)>& same) {
  const Fact* change = term_change(moment, node);
  Answer answer = traced(
      moment, node, state, change, [&] { return how_term_changed(moment, *change); }, same);
  // The user's timer may be wrong, so the answer goes on to the node that began the term.
  if (change != nullptr && !moment.is_built_in()) tell_origin_of_term(moment, *change, answer);
  return answer;
}

// A crash can undo a vote, and so can a mistake.
Answer no_vote(const Moment& moment, const NodeView& node) {
  const Fact* given = latest_at(moment, node, [&](const Fact& fact) {
    return fact.term == node.term && fact.vote != raft::kNoNode;
  });
  if (given == nullptr)
    return nothing(node, phrase("{1} has not voted in term {2}", node.id, node.term));
  Answer answer = nothing(node, phrase("{1} voted for {2} in term {3}, but has lost that vote",
                                       node.id, given->vote, node.term));
  add_event(answer, moment.latest(
                        [&](const Fact& fact) {
                          return fact.node == node.id && fact.kind == FactKind::kCrash;
                        },
                        given->id));
  return answer;
}

// False if the message that raised the commit index had a lower one.
bool was_told(const Moment& moment, const Fact& commit) {
  const Fact* arrival = arrival_behind(moment, commit);
  return arrival == nullptr || arrival->content == nullptr ||
         arrival->content->commit >= commit.core.index ||
         arrival->content->type == raft::MessageType::kSnapshot;
}

bool deletes(const raft::EntryPtr& entry, const std::string& key) {
  if (!entry || entry->type != raft::EntryType::kNormal || entry->data.empty()) return false;
  const auto command = kv::decode(entry->data);
  return command && command->op == kv::Op::kDelete && command->key == key;
}

Answer absent_value(const Moment& moment, const NodeView& node, const std::string& key) {
  const Phrase state = phrase("{1} has no value for {2}", node.id, scenario::printed_value(key));
  raft::Index index;
  const Fact* deletion = latest_at(moment, node, [&](const Fact& fact) {
    if (fact.kind != FactKind::kApply) return false;
    for (const raft::EntryPtr& entry : fact.entries) {
      if (deletes(entry, key) && entry->index <= node.applied) index = entry->index;
    }
    return index.value != 0;
  });
  if (deletion != nullptr) {
    return traced(moment, node, state, deletion,
                  [&] { return phrase("it applied entry {1}, which deletes the key", index); });
  }
  Answer answer = nothing(node, state);
  constexpr std::size_t kMostKeys = 10;
  std::string keys;
  std::size_t named = 0;
  for (auto row = node.rows->begin(); row != node.rows->end() && named < kMostKeys; ++row, ++named)
    keys += (named > 0 ? " " : "") + scenario::printed_value(row->first);
  if (node.rows->size() > named) keys += " …";
  if (named > 0) answer.more.push_back(phrase("its keys are {1}", keys));
  return answer;
}

}  // namespace

Answer origin_of_term(const Moment& moment, const NodeView& node) {
  if (const auto gap = unreported(moment, node, NodeValue::kTerm)) return not_reported(*gap);
  if (may_have_forgotten(moment, node)) {
    Answer answer{.reason = phrase("{1} has last reported term {2}", node.id, node.term)};
    answer.more.push_back(phrase("{1} is down", node.id));
    add_event(answer, term_change(moment, node));
    return answer;
  }
  if (!moment.reports.terms) {
    return from_term_change(moment, node,
                            phrase("{1} has last reported term {2}", node.id, node.term),
                            [&](const Fact& fact) { return fact.term == node.term; });
  }
  if (node.term.value == 0) {
    const bool had_one =
        latest_at(moment, node, [](const Fact& fact) { return fact.term.value > 0; });
    return nothing(node, had_one
                             ? phrase("{1} is back in term 0: it lost its term in a crash", node.id)
                             : phrase("{1} is still in term 0", node.id));
  }
  return from_term_change(moment, node, phrase("{1} is in term {2}", node.id, node.term),
                          [&](const Fact& fact) { return fact.term == node.term; });
}

Answer origin_of_vote(const Moment& moment, const NodeView& node) {
  for (const NodeValue value : {NodeValue::kVote, NodeValue::kTerm}) {
    if (const auto gap = unreported(moment, node, value)) return not_reported(*gap);
  }
  if (node.vote == raft::kNoNode) return no_vote(moment, node);
  const auto same = [&](const Fact& fact) {
    return fact.term == node.term && fact.vote == node.vote;
  };
  if (node.vote == node.id) {
    return from_term_change(
        moment, node, phrase("{1} has voted for itself in term {2}", node.id, node.term), same);
  }
  const Fact* vote = latest_at(moment, node, [&](const Fact& fact) {
    return fact.kind == FactKind::kVote && fact.core.granted && !fact.core.pre_vote &&
           fact.term == node.term && fact.core.peer == node.vote;
  });
  const auto how = [&] {
    const Fact* request = arrival_behind(moment, *vote);
    return request != nullptr ? phrase("it granted {1}", message_name(request))
                              : phrase("it granted that vote");
  };
  return traced(moment, node,
                phrase("{1} has voted for {2} in term {3}", node.id, node.vote, node.term), vote,
                how, same);
}

Answer origin_of_commit(const Moment& moment, const NodeView& node) {
  if (const auto gap = unreported(moment, node, NodeValue::kCommit)) return not_reported(*gap);
  if (node.commit.value == 0)
    return nothing(node, phrase("{1} knows of no committed entry", node.id));
  const Fact* origin = latest_at(moment, node, [&](const Fact& fact) {
    if (is_boot(fact)) return fact.commit == node.commit;
    return (fact.kind == FactKind::kCommit || fact.kind == FactKind::kSnapshot) &&
           fact.core.index == node.commit;
  });
  const auto how = [&] {
    if (origin->kind == FactKind::kSnapshot) return phrase("it installed a snapshot");
    const Fact* arrival = arrival_behind(moment, *origin);
    if (origin->role != raft::Role::kLeader && !moment.is_built_in() && arrival == nullptr)
      return phrase("it raised its commit index");
    if (origin->role != raft::Role::kLeader && !moment.keeps_rules && !was_told(moment, *origin))
      return phrase("it took that entry for committed, although {1} did not say so",
                    message_name(arrival));
    if (origin->role != raft::Role::kLeader || origin->core.reason == raft::Reason::kVoterSaid)
      return phrase("it learned that from {1}", message_name(arrival));
    if (origin->core.members.empty()) return phrase("it committed that entry as the leader");
    return phrase("it led, and knew that {1} have that entry",
                  words::node_list(origin->core.members));
  };
  return traced(moment, node, phrase("{1}'s commit index is {2}", node.id, node.commit), origin,
                how, [&](const Fact& fact) { return fact.commit == node.commit; });
}

Answer origin_of_value(const Moment& moment, const NodeView& node, const std::string& key) {
  const auto row = node.rows->find(key);
  if (row == node.rows->end()) return absent_value(moment, node, key);
  const raft::Index index = row->second.index;
  const Fact* origin = latest_at(moment, node, [&](const Fact& fact) {
    if (fact.kind == FactKind::kSnapshot)
      return fact.core.index >= index && fact.core.index <= node.applied;
    return fact.kind == FactKind::kApply && fact.core.index <= index &&
           index <= fact.core.other_index;
  });
  const auto how = [&] {
    if (origin->kind == FactKind::kSnapshot) return phrase("it installed a snapshot");
    const auto entry = std::find_if(origin->entries.begin(), origin->entries.end(),
                                    [&](const raft::EntryPtr& one) { return one->index == index; });
    if (entry == origin->entries.end()) return phrase("it applied that entry");
    return phrase("it applied that entry ({1})", explain::entry_words(**entry));
  };
  return traced(
      moment, node,
      phrase("{1} has {2} = {3} from entry {4}", node.id, scenario::printed_value(key),
             scenario::printed_value(characters::shortened(row->second.value, 60)), index),
      origin, how);
}

}  // namespace why
