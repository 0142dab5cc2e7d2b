#include "app/explaining/script/chain_elections.h"

#include <algorithm>
#include <vector>

#include "app/explaining/script/chain_entries.h"
#include "app/explaining/script/chain_members.h"
#include "app/explaining/why/moment.h"
#include "app/support/words/lists.h"

namespace script {
namespace {

using sim::Fact;
using sim::FactKind;
using why::tick_text;
using words::phrase;

bool stands_in(const Fact& fact, raft::Term term) {
  return analysis::starts_campaign(fact) && fact.core.role == raft::Role::kCandidate &&
         fact.term == term;
}

const Fact* latest_campaign(const Chain& chain, raft::NodeId node) {
  return chain.past.latest(
      [&](const Fact& fact) { return fact.node == node && analysis::starts_campaign(fact); });
}

// Names what has kept the leader's messages from the node of `start`, since the event `heard`.
void tell_silence_of_leader(Chain& chain, raft::NodeId leader, std::uint64_t heard,
                            const Fact& start) {
  const FaultLines& faults = chain.seen.faults;
  if (const FaultLines::Fault* obstacle = faults.between(leader, start.node, heard, start.event))
    return chain.name_fault(obstacle);
  chain.name_fault(faults.clock_of(leader, true, start.event));
  chain.name_fault(faults.clock_of(start.node, false, start.event));
}

// True if a leader has given up because of this term, before anybody had won it.
bool has_deposed_a_leader(const Chain& chain, raft::Term term) {
  const Fact* win = chain.past.win_of(term);
  // A leader takes a higher term before it changes its role.
  const auto gives_up = [term](const Fact& fact) {
    return fact.kind == FactKind::kTerm && fact.term == term && fact.role == raft::Role::kLeader;
  };
  return chain.past.latest(gives_up, win != nullptr ? win->id : analysis::Past::kNow) != nullptr;
}

// Returns true, and tells it, if a node that still had a leader has granted the pre-vote of
// `start`.
bool tell_needless_pre_vote(Chain& chain, const Fact& start) {
  if (start.core.reason != raft::Reason::kWonElection) return false;
  const Fact* grant = chain.past.latest(
      [&](const Fact& fact) {
        if (fact.kind != FactKind::kVote || !fact.core.pre_vote || !fact.core.granted ||
            fact.core.peer != start.node || fact.node == start.node ||
            chain.view.node(fact.node)->options.check_quorum)
          return false;
        const Fact* leader = chain.past.win_of(fact.term);
        return leader != nullptr && chain.seen.faults.between(leader->node, fact.node, fact.event,
                                                              fact.event) == nullptr;
      },
      start.id);
  if (grant == nullptr) return false;
  chain.quote(grant);
  chain.recall(
      phrase("pre-vote alone does not protect a leader: only with check-quorum does a node that "
             "still hears its leader refuse a pre-vote (thesis §9.6)"));
  chain.suggest({Cure::kCheckQuorum});
  return true;
}

// Tells what has made a follower campaign.
void tell_trigger(Chain& chain, const Fact& start) {
  const Fact* order = chain.past.latest(start.node, FactKind::kReceive, start.id);
  if (order != nullptr && order->event == start.event) {
    chain.say(phrase("{1} handed the leadership to {2}", order->from.node, start.node), {order});
    chain.recall(phrase("a transfer is an election, too, so it begins a new term (thesis §3.10)"));
  } else if (start.core.reason == raft::Reason::kAskedToCampaign) {
    chain.say(phrase("line {1} told {2} to campaign", line_of_event(chain.seen.lines, start.event),
                     start.node));
  } else if (start.core.reason == raft::Reason::kElectionTimeout) {
    const auto heard = chain.past.last_heard(start);
    chain.say(
        heard ? phrase("{1} had last heard from {2} at tick {3}, and then its election timer "
                       "fired",
                       start.node, heard->leader, tick_text(heard->at.at))
              : phrase("{1}'s election timer fired at tick {2}", start.node, tick_text(start.at)));
    if (heard) tell_silence_of_leader(chain, heard->leader, heard->at.events, start);
  }
  chain.add(&start);
}

// Tells how the election of `start` came about, with those before it that brought no leader.
void tell_election(Chain& chain, const Fact& start) {
  const analysis::Past& past = chain.past;
  const std::vector<const Fact*> tries = past.tries_up_to(start);
  const auto elections = std::count_if(tries.begin(), tries.end(),
                                       [](const Fact* one) { return stands_in(*one, one->term); });
  tell_trigger(chain, *tries.front());
  if (!stands_in(start, start.term)) return;
  const raft::Term before{start.term.value - 1};
  analysis::Nodes rivals;
  for (const Fact* one : past.all([&](const Fact& fact) { return stands_in(fact, before); }))
    rivals.push_back(one->node);
  const bool was_undecided = rivals.size() > 1 && past.win_of(before) == nullptr;
  if (was_undecided)
    chain.say(phrase("{1} were candidates in term {2}, and none of them won",
                     words::named_nodes(rivals), before));
  chain.say(elections > 1 && past.is_whole()
                ? phrase("{1} started {2} elections in a row, the last one for term {3}",
                         start.node, elections, start.term)
                : phrase("at tick {1}, {2} started an election for term {3}", tick_text(start.at),
                         start.node, start.term),
            {&start});
  const Fact* win = past.win_of(start.term);
  const bool is_needless = has_deposed_a_leader(chain, start.term) ||
                           (win == nullptr && chain.view.leader != raft::kNoNode);
  // If a majority has lost its leader, too, the first election succeeds.
  const auto heard = past.last_heard(*tries.front());
  const FaultLines::Fault* fault =
      heard ? chain.seen.faults.between(heard->leader, start.node, heard->at.events, start.event)
            : nullptr;
  const bool was_alone = fault != nullptr ? fault->obstacle.node != heard->leader ||
                                                fault->obstacle.to != raft::kNoNode
                                          : win == nullptr;
  if (tell_needless_pre_vote(chain, start)) return;
  if (is_needless && was_alone && start.core.reason == raft::Reason::kElectionTimeout) {
    chain.recall(phrase(
        "without pre-vote, a node raises its term at each election timeout, even if the others "
        "still have a leader (thesis §9.6)"));
    chain.suggest({Cure::kPreVote, Cure::kBoth});
  } else if (was_undecided || elections > 1) {
    chain.recall(phrase("each election begins a new term, even if nobody wins it (§5.2)"));
  } else if (fault == nullptr && start.core.reason == raft::Reason::kElectionTimeout) {
    recall_timeout(chain);
  }
}

// `change` is the fact in which a node has entered a term.
void tell_new_term(Chain& chain, const Fact* change) {
  if (change == nullptr) return;
  const raft::NodeId peer = change->core.peer;
  const Fact* start = chain.past.latest([&](const Fact& fact) {
    return stands_in(fact, change->term) && fact.event <= change->event &&
           (fact.node == change->node || fact.node == peer);
  });
  if (start == nullptr)
    start = chain.past.first([&](const Fact& fact) { return stands_in(fact, change->term); });
  if (start != nullptr) tell_election(chain, *start);
  if (peer == raft::kNoNode) {
    if (!chain.has_rule()) chain.recall(phrase("each election begins a new term (§5.2)"));
    return;
  }
  if (const Fact* win = chain.past.win_of(change->term); win != nullptr && win->id < change->id)
    chain.say(phrase("{1} won term {2} at tick {3}", win->node, win->term, tick_text(win->at)),
              {win});
  chain.say(phrase("at tick {1}, {2} learned of term {3} from {4}", tick_text(change->at),
                   change->node, change->term, peer),
            {change});
  chain.recall(phrase(
      "a node takes any higher term that it sees, and a leader then becomes a follower (§5.1)"));
}

void tell_win(Chain& chain, const Fact* win) {
  if (win == nullptr) return;
  if (const Fact* start = chain.past.latest(
          [&](const Fact& fact) { return fact.node == win->node && stands_in(fact, win->term); })) {
    tell_trigger(chain, *chain.past.tries_up_to(*start).front());
    tell_needless_pre_vote(chain, *start);
  }
  const raft::VoteCount& votes = win->core.votes;
  const raft::ConfState* members = chain.past.members_before(*win);
  chain.say(votes.needed != 0 && !votes.joint && members != nullptr
                ? phrase("{1} won term {2} with the votes of {3} of the {4} voters", win->node,
                         win->term, votes.granted, members->voters.size())
                : phrase("{1} won term {2} at tick {3}", win->node, win->term, tick_text(win->at)),
            {win});
}

// Returns the fact in which the node has given its vote of this term, to itself or to another node.
const Fact* vote_in(const Chain& chain, raft::NodeId node, raft::Term term) {
  return chain.past.latest([&](const Fact& fact) {
    const bool grants = fact.kind == FactKind::kVote && fact.core.granted && !fact.core.pre_vote;
    return fact.node == node && fact.term == term && (grants || stands_in(fact, term));
  });
}

// Follows a voter's refusal back to what the voter had and the candidate did not expect.
void tell_denial(Chain& chain, const Fact& denial) {
  const raft::Event& event = denial.core;
  chain.add(&denial);
  if (event.reason == raft::Reason::kLogOlder) {
    const analysis::EntryId newer{event.other_index, event.other_term};
    tell_missed_entry(chain, newer, event.peer, denial.event);
    chain.say(phrase("{1} refused {2} its vote, because {2} lacked entry {3}", denial.node,
                     event.peer, why::print(newer)));
    chain.recall(phrase(
        "a node votes only for a log that is at least as up to date as its own: the last term "
        "decides, and then the length (§5.4.1)"));
  } else if (event.reason == raft::Reason::kAlreadyVoted) {
    const Fact* vote = vote_in(chain, denial.node, denial.term);
    const Fact* restart = chain.past.latest(denial.node, FactKind::kRestart, denial.id);
    const bool has_restarted = vote != nullptr && restart != nullptr && restart->id > vote->id;
    chain.say(has_restarted
                  ? phrase("{1} had stored its vote for {2} in term {3}, so it still refused {4} "
                           "after its restart",
                           denial.node, event.voted_for, denial.term, event.peer)
                  : phrase("{1} had given its vote of term {2} to {3}, so it refused {4}",
                           denial.node, denial.term, event.voted_for, event.peer),
              {vote, has_restarted ? restart : nullptr});
    chain.recall(phrase(
        "a node votes only once in a term, and its disk keeps that vote through a crash (§5.2)"));
  } else {
    // `why` lists the refusals of an election that still runs.
    if (!analysis::is_candidate(*chain.view.node(event.peer))) chain.quote(&denial);
    if (event.reason == raft::Reason::kLeaseNotExpired)
      chain.recall(phrase(
          "with check-quorum, a node ignores requests for its vote while it believes that a leader "
          "is alive (thesis §4.2.3)"));
  }
}

// Tells the refusal that says most about the node's latest elections. False if there is none.
bool tell_defeat(Chain& chain, const Fact& start) {
  const Fact* told = nullptr;
  const auto weight = [](const Fact* denial) {
    if (denial->core.reason == raft::Reason::kLogOlder) return 3;
    if (denial->core.reason != raft::Reason::kAlreadyVoted) return 0;
    return denial->core.voted_for != denial->node ? 2 : 1;
  };
  const Fact* first = chain.past.tries_up_to(start).front();
  for (const Fact* denial : chain.past.all(
           [&](const Fact& fact) {
             return analysis::denies_vote(fact) && fact.core.peer == start.node;
           },
           first->id)) {
    if (told == nullptr || weight(denial) > weight(told)) told = denial;
  }
  if (told == nullptr) return false;
  chain.add(first);
  tell_denial(chain, *told);
  return true;
}

void recall_check_quorum(Chain& chain) {
  chain.recall(phrase(
      "with check-quorum, a leader steps down if no majority answers it for an election timeout "
      "(thesis §6.2)"));
}

void tell_end_of_leadership(Chain& chain, const Fact& win, const Fact& end) {
  if (end.kind == FactKind::kCrash) {
    chain.say(phrase("{1} led term {2} until it crashed at tick {3}", win.node, win.term,
                     tick_text(end.at)),
              {&win, &end});
    const Fact* restart = chain.past.latest(win.node, FactKind::kRestart);
    if (restart == nullptr || restart->id < end.id || restart->role != raft::Role::kFollower)
      return;
    chain.say(phrase("{1} restarted as a follower at tick {2}", win.node, tick_text(restart->at)),
              {restart});
    return chain.recall(phrase(
        "every node restarts as a follower, and a former leader leads again only if it wins a new "
        "election (§5.2)"));
  }
  if (end.term > win.term) {
    tell_new_term(chain, chain.past.latest(win.node, FactKind::kTerm, end.id));
    return chain.say(phrase("so {1} stopped leading", win.node));
  }
  chain.quote(&end);
  if (end.core.reason == raft::Reason::kQuorumLost) recall_check_quorum(chain);
}

}  // namespace

void recall_timeout(Chain& chain) {
  chain.recall(phrase(
      "a follower starts an election only when its election timer fires, and each message from "
      "its leader resets that timer (§5.2)"));
}

void tell_high_term(Chain& chain, const sim::NodeView& node, raft::Term expected) {
  const Fact* latest = chain.past.latest(node.id, FactKind::kTerm);
  if (expected.value == 0 && tell_restart(chain, node.id, latest)) return;
  const Fact* first = chain.past.first([&](const Fact& fact) {
    return fact.node == node.id && fact.kind == FactKind::kTerm && fact.term > expected;
  });
  // A node that campaigns in vain has one story for all its terms.
  const Fact* start = latest_campaign(chain, node.id);
  if (first == nullptr || (start != nullptr && start->event == latest->event &&
                           chain.past.tries_up_to(*start).front()->event <= first->event))
    first = latest;
  tell_new_term(chain, first);
  if (first != latest && latest->term == node.term)
    chain.say(phrase("later elections took {1} to term {2}", node.id, node.term), {latest});
}

void tell_low_term(Chain& chain, const sim::NodeView& node) {
  const Fact* start = latest_campaign(chain, node.id);
  if (start != nullptr && start->core.role == raft::Role::kPreCandidate &&
      start->term == node.term) {
    tell_trigger(chain, *chain.past.tries_up_to(*start).front());
    chain.say(phrase("{1} has asked for pre-votes in term {2}, and no majority has agreed yet",
                     node.id, node.term),
              {start});
    for (const raft::NodeId voter : node.config.voters) {
      if (voter != node.id)
        chain.name_obstacle(node.id, voter, start->event, chain.view.position.events);
    }
    return chain.recall(phrase(
        "with pre-vote, a node starts an election only after a majority has agreed (thesis §9.6)"));
  }
  const Fact* newer = chain.past.latest(
      [&](const Fact& fact) { return stands_in(fact, fact.term) && fact.term > node.term; });
  if (newer == nullptr) {
    if (chain.past.is_whole())
      chain.say(phrase("no node has started an election for a term after {1}", node.term));
    return recall_timeout(chain);
  }
  chain.say(phrase("at tick {1}, {2} started an election for term {3}", tick_text(newer->at),
                   newer->node, newer->term),
            {newer});
  if (newer->node == node.id) return chain.quote(chain.past.latest(node.id, FactKind::kCrash));
  const Fact* denial = chain.past.first(
      [&](const Fact& fact) { return fact.node == node.id && analysis::denies_vote(fact); },
      newer->id);
  if (denial != nullptr) return tell_denial(chain, *denial);
  chain.name_obstacle(newer->node, node.id, newer->event, chain.view.position.events);
  chain.recall(phrase("a node learns of a newer term only from a message that reaches it (§5.1)"));
}

void tell_vote(Chain& chain, const sim::NodeView& node, raft::NodeId expected) {
  const Fact* denial = chain.past.latest([&](const Fact& fact) {
    return fact.node == node.id && analysis::denies_vote(fact) && fact.core.peer == expected &&
           fact.term == node.term;
  });
  if (denial != nullptr) return tell_denial(chain, *denial);
  const Fact* vote = vote_in(chain, node.id, node.term);
  const Fact* earlier = chain.past.latest([&](const Fact& fact) {
    return fact.node == node.id && fact.term < node.term && fact.vote != raft::kNoNode;
  });
  chain.recall(phrase("a vote lasts for one term: only a new term clears it (§5.2)"));
  if (earlier != nullptr && expected != raft::kNoNode)
    tell_new_term(chain, chain.past.latest(node.id, FactKind::kTerm));
  if (node.vote == raft::kNoNode) return;
  chain.quote(vote);
  tell_restart(chain, node.id, vote);
}

void tell_leading(Chain& chain, const sim::NodeView& node) {
  const Fact* win = chain.past.win_of(node.term);
  const Fact* successor = chain.past.latest(
      [&](const Fact& fact) { return analysis::wins_election(fact) && fact.term > node.term; });
  if (successor != nullptr) {
    chain.say(phrase("{1} won term {2} at tick {3}", successor->node, successor->term,
                     tick_text(successor->at)),
              {successor});
    chain.name_obstacle(successor->node, node.id, successor->event, chain.view.position.events);
  } else if (!raft::is_voter(node.config, node.id) && !node.config.voters.empty() &&
             !node.options.step_down_on_removal && !chain.view.config.program) {
    tell_members(chain, node.id);
    return chain.say(phrase(
        "{1} is no voter any more, but leads on, because step-down-on-removal is off", node.id));
  } else if (win != nullptr && !chain.seen.faults.has_begun_after(win->event)) {
    tell_win(chain, win);
    if (win->core.votes.joint)
      return chain.recall(
          phrase("a joint configuration needs a majority of the old voters, and one of the new "
                 "voters (§6)"));
    return chain.recall(phrase(
        "a majority of the votes is enough, and a node votes for any log that is at least as up to "
        "date as its own: the last term decides, and then the length (§5.4.1)"));
  } else if (win != nullptr) {
    chain.say(phrase("{1} has led term {2} since tick {3}", node.id, node.term, tick_text(win->at)),
              {win});
  }
  if (node.options.check_quorum && analysis::is_up(node)) {
    return recall_check_quorum(chain);
  }
  chain.recall(phrase(
      "a leader leads until it hears of a higher term, even if another node already leads that "
      "term (§5.1)"));
  if (analysis::is_up(node) && analysis::is_cut_off(chain.view, node))
    chain.suggest({Cure::kCheckQuorum, Cure::kBoth});
}

void tell_not_leading(Chain& chain, const sim::NodeView& node) {
  const Fact* win = chain.past.latest(
      [&](const Fact& fact) { return fact.node == node.id && analysis::wins_election(fact); });
  const Fact* end = win != nullptr ? chain.past.end_of(*win) : nullptr;
  if (end != nullptr) tell_end_of_leadership(chain, *win, *end);
  const std::uint64_t since = end != nullptr ? end->id : 0;
  const Fact* start = latest_campaign(chain, node.id);
  const Fact* kept_out = chain.past.latest([&](const Fact& fact) {
    const raft::Event& event = fact.core;
    const raft::NodeId meant = event.peer != raft::kNoNode ? event.peer : fact.node;
    return fact.has_core && meant == node.id && fact.id > since &&
           (event.reason == raft::Reason::kNotPromotable ||
            (event.kind == raft::EventKind::kTransferAborted &&
             event.reason != raft::Reason::kHigherTermSeen));
  });
  if (kept_out != nullptr && (start == nullptr || start->id < kept_out->id))
    return chain.quote(kept_out);
  if (start != nullptr && start->id > since && tell_defeat(chain, *start)) return;
  const sim::NodeView* leader = chain.view.node(chain.view.leader);
  if (end != nullptr || leader == nullptr || leader->transferee == node.id ||
      !analysis::is_up(node) || node.role != sim::RoleName::kFollower)
    return;
  tell_win(chain, chain.past.win_of(leader->term));
  chain.recall(phrase(
      "Raft prefers no node: the first candidate that gets a majority leads, and the others follow "
      "it (§5.2)"));
}

void tell_campaigning(Chain& chain, const sim::NodeView& node) {
  if (!analysis::is_candidate(node)) {
    const Fact* change = chain.past.latest(node.id, FactKind::kRole);
    const Fact* restart = chain.past.latest(node.id, FactKind::kRestart);
    if (restart != nullptr && (change == nullptr || change->id < restart->id)) change = restart;
    chain.quote(change);
    return recall_timeout(chain);
  }
  const Fact* start = latest_campaign(chain, node.id);
  if (start == nullptr) return;
  tell_election(chain, *start);
  tell_defeat(chain, *start);
}

}  // namespace script
