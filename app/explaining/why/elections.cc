#include "app/explaining/why/elections.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "app/explaining/why/ballots.h"
#include "app/explaining/why/copies.h"
#include "app/explaining/why/logs.h"
#include "app/explaining/why/members.h"
#include "app/explaining/why/unreported.h"
#include "app/simulation/analysis/applying.h"
#include "app/simulation/analysis/timers.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/words/lists.h"
#include "raft/quorum.h"

namespace why {
namespace {

// Says why the node starts no election, whatever its timer does.
std::optional<NodeLine> may_not_lead(const Moment& moment, const NodeView& node) {
  if (auto line = not_running(moment, node)) return line;
  if (const auto outside = no_voter(moment, node, node.id)) {
    const bool learns = raft::is_learner(best_informed(moment).config, node.id);
    return NodeLine{node.id, Standing::kWaits,
                    learns ? phrase("{1}, so it cannot lead until it is promoted", *outside)
                           : phrase("{1}, so it cannot lead", *outside)};
  }
  if (node.reason.empty()) return std::nullopt;
  const bool of_disk = !node.damage && (node.waits_for_room || node.waits_for_disk);
  return NodeLine{node.id, of_disk ? Standing::kDiskStalled : Standing::kWaits,
                  phrase("{1} may not lead: {2}", node.id, words::trouble(node))};
}

// Counts the voters that run. With `from`, only those that can exchange messages with that node.
std::optional<Shortfall> too_few(const Moment& moment, const raft::ConfState& members,
                                 NodeId from = {}) {
  return shortfall(members, [&](NodeId id) {
    return analysis::can_talk(moment.view, from == raft::kNoNode ? id : from, id);
  });
}

// A trace that reports no links cannot confirm this condition, so its answers leave it out.
bool require_reach(const Moment& moment, Answer& answer, bool reaches) {
  if (reaches && !moment.reports.links) return true;
  return require(answer, phrase("It can exchange messages with a majority."), reaches);
}

Phrase timer_words(const Moment& moment, const NodeView& node) {
  if (node.role == sim::RoleName::kLeader && !node.unknown.term)
    return phrase("{1} leads term {2}", node.id, node.term);
  if (const auto change = analysis::waiting_change(node)) {
    return phrase("{1} starts no election until it has applied the change of members in entry {2}",
                  node.id, *change);
  }
  if (!node.timer) return phrase("{1} does not report its election timer", node.id);
  // An own core's timer may never count, or never fire.
  if (moment.view.config.program != nullptr)
    return phrase("{1}'s election timer stands at {2} of {3} ticks", node.id, node.timer->elapsed,
                  node.timer->limit);
  const std::uint64_t left = *analysis::ticks_left(node);
  if (left == 1) return phrase("{1}'s election timer has 1 tick left", node.id);
  return phrase("{1}'s election timer has {2} ticks left", node.id, left);
}

NodeLine timer_line(const Moment& moment, const NodeView& node) {
  if (auto line = may_not_lead(moment, node)) return *line;
  if (auto line = silent(moment, node)) return *line;
  return {node.id, Standing::kWaits,
          left_out_unawares(moment, node).value_or(timer_words(moment, node))};
}

std::vector<NodeLine> timer_lines(const Moment& moment) {
  std::vector<NodeLine> lines;
  for (const NodeView& node : moment.view.nodes) lines.push_back(timer_line(moment, node));
  return lines;
}

Answer is_leader(const Moment& moment, const NodeView& leader, NodeId goal) {
  const Fact* won = election_of(moment, leader);
  Answer answer{.holds = false,
                .reason = since(phrase("{1} leads term {2}", leader.id, leader.term), won),
                .goal = scenario::Predicate{scenario::LeaderIs{goal}}};
  add_event(answer, won);
  if (const auto gap = unreported(moment, leader, NodeValue::kTerm)) {
    answer.reason = phrase("{1} leads, but {2}", leader.id, *gap);
    return answer;
  }
  if (const auto paused = not_running(moment, leader)) answer.more.push_back(paused->text);
  if (const auto line = silent(moment, leader)) {
    answer.reason = phrase("{1} has led term {2}, but {3}", leader.id, leader.term, line->text);
    answer.reported = false;
  }
  for (const NodeView& node : moment.view.nodes) {
    if (node.id == leader.id || !leads(node) || node.unknown.term) continue;
    const auto line = silent(moment, node);
    answer.more.push_back(
        line ? phrase("{1} has led term {2}, but {3}", node.id, node.term, line->text)
             : phrase("{1} also takes itself for the leader, in term {2}", node.id, node.term));
  }
  for (const NodeView& node : moment.view.nodes) {
    if (node.term <= leader.term || may_have_forgotten(moment, node)) continue;
    answer.more.push_back(phrase("{1} is already in term {2}", node.id, node.term));
    break;
  }
  return answer;
}

// Returns a clause if enough voters have newer logs to stop the node.
std::optional<Phrase> old_log_warning(const Moment& moment, const NodeView& node) {
  const std::vector<NodeId> newer = analysis::newer_logs_against(moment.view, node);
  if (newer.empty() || !moment.keeps_rules) return std::nullopt;
  return phrase("{1} could not win now, because its log is older than that of {2} (§5.4.1)",
                node.id, words::node_list(newer));
}

// Says that running nodes are no help, because `counter` does not count their votes.
void name_those_without_vote(const Moment& moment, const NodeView& counter, Answer& answer) {
  for (const NodeView& node : moment.view.nodes) {
    const auto outside = no_voter(moment, counter, node.id);
    if (outside && is_up(node))
      answer.more.push_back(phrase("{1}, so its vote does not count", *outside));
  }
}

bool says_no(const NodeLine& line) {
  return line.standing == Standing::kRefused || line.standing == Standing::kIgnored;
}

// True if the voter has given its vote of this term to another node, so no request could win it.
bool is_taken(const Moment& moment, const NodeView& candidate, const Election& election,
              NodeId id) {
  const NodeView* voter = moment.view.node(id);
  return moment.is_built_in() && moment.keeps_rules && !election.is_pre_vote() &&
         voter != nullptr && is_up(*voter) && voter->term == election.term() &&
         voter->vote != raft::kNoNode && voter->vote != candidate.id;
}

// If refusals, other votes or an old log decide the election, a lost message or a node that is down
// is no cause.
void name_the_obstacles(const Moment& moment, const NodeView& node, const Election& election,
                        const Shortfall& missing, Answer& answer) {
  const auto warning = old_log_warning(moment, node);
  if (warning) answer.more.push_back(*warning);
  const bool is_outvoted = shortfall(node.config, [&](NodeId id) {
                             return !is_taken(moment, node, election, id);
                           }).has_value();
  if (!warning && !is_outvoted && !election.is_turned_down())
    return name_the_missing(answer, missing);
  for (const NodeLine& line : answer.nodes) {
    const bool too_late = line.standing == Standing::kVoted && !election.has_vote(line.node);
    if (too_late || says_no(line)) {
      answer.more.push_back(line.text);
    } else if (is_outvoted && is_taken(moment, node, election, line.node)) {
      const NodeId vote = moment.view.node(line.node)->vote;
      answer.more.push_back(
          vote == line.node
              ? phrase("{1} has voted for itself in term {2}", vote, election.term())
              : phrase("{1} has voted for {2} in term {3}", line.node, vote, election.term()));
    }
  }
}

// Explains an election that the node runs, or has just lost.
void count_votes(const Moment& moment, const NodeView& node, Answer& answer) {
  const Election election(moment, node);
  answer.nodes = ballot_lines(moment, node, election);
  add_event(answer, election.start());
  const auto missing = election.missing();
  answer.counts_majority = moment.reports.votes || !missing;
  if (missing && !moment.reports.votes) {
    answer.reason =
        phrase("{1} asks for votes, and the trace does not report which have reached it", node.id);
    for (const NodeLine& line : answer.nodes) {
      if (says_no(line)) answer.more.push_back(line.text);
    }
    return;
  }
  if (!require(answer, phrase("The candidate has the votes of a majority (§5.2)."), !missing)) {
    answer.reason = election.is_pre_vote()
                        ? phrase("{1} has {2} of the {3} pre-votes that it needs to start term {4}",
                                 node.id, missing->have, missing->need, election.term())
                        : phrase("{1} has {2} of the {3} votes that it needs in term {4}", node.id,
                                 missing->have, missing->need, election.term());
    return name_the_obstacles(moment, node, election, *missing, answer);
  }
  answer.reason = phrase("{1} has the votes of a majority, but has not become leader", node.id);
}

// Says how the votes of the newest term fell, if they are split.
std::optional<Phrase> split_words(const Moment& moment) {
  const auto tie = analysis::tie_in(moment.view, moment.view.term);
  if (!tie || !tie->split) return std::nullopt;
  // In a trace without votes, the followers' share is not known.
  const auto hides_vote = [](const NodeView& node) -> bool { return node.unknown.vote; };
  if (std::any_of(moment.view.nodes.begin(), moment.view.nodes.end(), hides_vote) &&
      moment.latest([](const Fact& fact) { return fact.kind == FactKind::kVote; }) == nullptr)
    return std::nullopt;
  Phrase list;
  for (const auto& [candidate, votes] : tie->votes) {
    const Phrase share = phrase("{1} for {2}", votes.have, candidate);
    list = list.empty() ? share : phrase("{1}, {2}", list, share);
  }
  return phrase("the votes of term {1} are split ({2}), and a leader needs {3}", tie->term, list,
                tie->votes.back().second.need());
}

void explain_reach(const Moment& moment, const NodeView& node, const Shortfall& missing,
                   Answer& answer) {
  const bool counts = std::count(missing.voters.begin(), missing.voters.end(), node.id) != 0;
  answer.reason =
      counts ? phrase("{1} reaches only {2} of the {3} voters that it needs, itself included",
                      node.id, missing.have, missing.need)
             : phrase("{1} reaches only {2} of the {3} voters that it needs", node.id, missing.have,
                      missing.need);
  if (counts && !analysis::unheard_by(moment.view, node).empty())
    answer.reason = phrase(
        "{1} can exchange messages with only {2} of the {3} voters that it needs, itself included",
        node.id, missing.have, missing.need);
  if (!moment.reports.links)
    answer.reason = phrase("{1} reaches at most {2} of the {3} voters that it needs", node.id,
                           missing.have, missing.need);
  answer.nodes.clear();
  for (const NodeView& other : moment.view.nodes) {
    std::optional<NodeLine> line = not_running(moment, other);
    if (!line && raft::is_voter(node.config, other.id)) line = blocked(moment, other.id, node.id);
    answer.nodes.push_back(line.value_or(timer_line(moment, other)));
  }
  name_those_without_vote(moment, node, answer);
  name_the_missing(answer, missing);
}

// The leader tells the node to start an election, once it knows that the node has all entries.
void follow_transfer(const Moment& moment, const NodeView& leader, const NodeView& node,
                     Answer& answer) {
  answer.reason = *pending_transfer(moment);
  const EntryId last{leader.last, term_at(moment, leader, leader.last)};
  std::optional<NodeLine> line;
  if (!counts_copy(moment, leader, node.id, last.index)) {
    answer.more.push_back(
        phrase("first {1} has to know that {2} has entry {3}", leader.id, node.id, last.index));
    line = copy_line(moment, &leader, node, last);
  }
  const sim::MessageView* order = moment.message([&](const sim::MessageView& one) {
    return goes(one, leader.id, node.id) && one.type == "timeout-now" && one.term == leader.term;
  });
  if (!line && order != nullptr) line = travelling(moment, node.id, *order);
  const Fact* sent = moment.latest([&](const Fact& fact) {
    return goes(fact, leader.id, node.id) && fact.message_type == "timeout-now" &&
           fact.content != nullptr && fact.content->term == leader.term;
  });
  if (!line && sent != nullptr && sent->kind == FactKind::kDrop)
    line = lost(moment, node.id, *sent);
  if (!line) return;
  answer.more.push_back(line->text);
  if (line->cause) answer.events.push_back(*line->cause);
}

// The node runs, reaches a majority, and is a follower.
void explain_follower(const Moment& moment, const NodeView& node, Answer& answer) {
  const NodeView* leader =
      moment.view.node(moment.is_built_in() ? node.leader : moment.view.leader);
  if (leader != nullptr && is_up(*leader) && leader->role == sim::RoleName::kLeader &&
      leader->term == node.term && analysis::is_open(moment.view, leader->id, node.id)) {
    // Whether the user's timer is reset is not known.
    answer.reason =
        moment.is_built_in()
            ? phrase("{1} leads term {2}, and each heartbeat resets {3}'s election timer",
                     leader->id, leader->term, node.id)
            : phrase("{1} leads term {2}, and {3} has started no later election", leader->id,
                     leader->term, node.id);
    add_event(answer, election_of(moment, *leader));
  } else {
    answer.reason = phrase("{1} is not a candidate; {2}", node.id, timer_words(moment, node));
  }
}

// Explains why a node does not lead, up to the first condition that fails.
void explain_not_leading(const Moment& moment, const NodeView& node, Answer& answer) {
  std::optional<Phrase> obstacle = left_out_unawares(moment, node);
  if (const auto line = may_not_lead(moment, node)) obstacle = line->text;
  if (const auto line = silent(moment, node); line && !obstacle) {
    answer.more.push_back(line->text);
  } else if (!require(answer, phrase("The node runs, and may lead."), !obstacle)) {
    answer.reason = *obstacle;
    return;
  }
  const NodeView* leader = moment.view.node(moment.view.leader);
  if (leader != nullptr && leader->transferee == node.id && !is_candidate(node)) {
    require(answer, phrase("It has started an election."), false);
    return follow_transfer(moment, *leader, node, answer);
  }
  const auto unreached = too_few(moment, node.config, node.id);
  const Fact* change = moment.latest([&](const Fact& fact) {
    return fact.node == node.id &&
           (fact.kind == FactKind::kRole || fact.kind == FactKind::kRestart);
  });
  const bool has_lost = change != nullptr && change->term == node.term &&
                        change->core.reason == raft::Reason::kLostElection;
  if (!require_reach(moment, answer, !unreached)) {
    explain_reach(moment, node, *unreached, answer);
  } else if (require(answer, phrase("It has started an election."),
                     is_candidate(node) || has_lost)) {
    count_votes(moment, node, answer);
    if (has_lost) answer.reason = phrase("the election is lost: {1}", answer.reason);
    return;
  } else {
    add_event(answer, change);
    explain_follower(moment, node, answer);
  }
  if (const auto warning = old_log_warning(moment, node)) answer.more.push_back(*warning);
}

// True if the node's log is too old to win, or if too many voters have said no to its election.
bool is_hopeless(const Moment& moment, const NodeView& node) {
  return old_log_warning(moment, node) ||
         (is_candidate(node) && Election(moment, node).is_turned_down());
}

// The user's candidate may stay one although it has a majority.
bool has_won(const Moment& moment, const NodeView& node) {
  if (moment.is_built_in() || !is_candidate(node)) return false;
  const Election election(moment, node);
  return !election.missing();
}

// Says that no election is under way that could succeed, and when the node starts one.
Phrase wait_for_timer(const Moment& moment, const NodeView& node) {
  std::vector<NodeId> candidates;
  for (const NodeView& other : moment.view.nodes) {
    if (is_candidate(other)) candidates.push_back(other.id);
  }
  if (candidates.empty())
    return phrase("no election is running, and {1}", timer_words(moment, node));
  return phrase("the election of {1} cannot succeed, and {2}", words::node_list(candidates),
                timer_words(moment, node));
}

// Says of each candidate why its election cannot succeed.
void explain_candidates(const Moment& moment, Answer& answer) {
  for (const NodeView& node : moment.view.nodes) {
    if (!is_candidate(node)) continue;
    Answer own;
    explain_not_leading(moment, node, own);
    own.more.insert(own.more.begin(), own.reason);
    for (const Phrase& clause : own.more) {
      if (std::count(answer.more.begin(), answer.more.end(), clause) == 0)
        answer.more.push_back(clause);
    }
  }
}

// Returns a clause for each silent voter, if the voters that are known to run are no majority.
std::vector<Phrase> doubts_about_majority(const Moment& moment, const raft::ConfState& members) {
  const auto runs = [&](NodeId id) {
    return moment.view.node(id) != nullptr && analysis::is_known_to_run(*moment.view.node(id));
  };
  std::vector<Phrase> doubts;
  if (!shortfall(members, runs)) return doubts;
  for (const NodeView& node : moment.view.nodes) {
    const auto line = silent(moment, node);
    if (line && raft::is_voter(members, node.id)) doubts.push_back(line->text);
  }
  return doubts;
}

// True if the votes that the candidate has, and those on their way to it, are a majority.
bool is_about_to_win(const Moment& moment, const NodeView& node) {
  const auto has_voted = [&](NodeId id) {
    return analysis::lists(node.votes.granted, id) ||
           moment.message([&](const sim::MessageView& one) {
             return goes(one, id, node.id) && one.type == "vote-reply" && !one.refusal &&
                    one.term == node.term &&
                    analysis::course_of(moment.view, one) == analysis::Course::kArrives;
           }) != nullptr;
  };
  return moment.is_built_in() && is_candidate(node) && node.role == sim::RoleName::kCandidate &&
         !shortfall(node.config, has_voted);
}

// Explains why nobody leads, up to the first condition that fails.
void explain_no_leader(const Moment& moment, Answer& answer) {
  // A vote still counts if its voter has stopped, or is out of reach by now.
  for (const NodeView& node : moment.view.nodes) {
    if (too_few(moment, node.config, node.id) && is_about_to_win(moment, node))
      return count_votes(moment, node, answer);
  }
  // Each node counts by its own configuration. Take the one that is nearest to winning.
  const NodeView* best = nullptr;
  const auto rank = [&](const NodeView& node) {
    const auto unreached = too_few(moment, node.config, node.id);
    const bool stands = is_candidate(node);
    return std::tuple(!too_few(moment, node.config), unreached ? unreached->have : UINT64_MAX,
                      has_won(moment, node), !is_hopeless(moment, node), stands,
                      !left_out_unawares(moment, node), stands ? node.term : raft::Term{},
                      node.votes.granted.size(), !analysis::waiting_change(node),
                      UINT64_MAX - analysis::ticks_left(node).value_or(UINT64_MAX));
  };
  for (const NodeView& node : moment.view.nodes) {
    if (!may_not_lead(moment, node) && (best == nullptr || rank(node) > rank(*best))) best = &node;
  }
  const NodeView& counter = best != nullptr ? *best : best_informed(moment);
  const auto down = too_few(moment, counter.config);
  if (!down) answer.more = doubts_about_majority(moment, counter.config);
  // If no disk can be read, nobody knows the voters.
  if (!counter.config.voters.empty() && answer.more.empty() &&
      !require(answer, phrase("A majority of the voters runs."), !down)) {
    answer.reason = phrase("a leader needs {1} votes, and only {2} of the {3} voters can vote",
                           down->need, down->have, down->voters.size());
    name_those_without_vote(moment, counter, answer);
    name_the_missing(answer, *down);
    return;
  }
  if (!require(answer, phrase("A node may start an election."), best != nullptr)) {
    answer.reason = phrase("no node that runs may start an election");
    for (const NodeLine& line : answer.nodes) answer.more.push_back(line.text);
    return;
  }
  const auto unreached = too_few(moment, best->config, best->id);
  if (!require_reach(moment, answer, !unreached)) {
    explain_reach(moment, *best, *unreached, answer);
    answer.more.insert(answer.more.begin(), answer.reason);
    answer.reason = phrase("no node that may lead can reach a majority");
    return;
  }
  const auto split = split_words(moment);
  if (require(answer, phrase("It has started an election."), is_candidate(*best))) {
    count_votes(moment, *best, answer);
  } else {
    answer.reason = wait_for_timer(moment, *best);
    explain_candidates(moment, answer);
  }
  if (const auto left_out = left_out_unawares(moment, *best)) answer.more.push_back(*left_out);
  // A pre-vote already asks for the next term.
  if (split && best->role != sim::RoleName::kPreCandidate) {
    answer.reason = *split;
    answer.counts_majority = true;
    answer.more = {phrase("a new election begins when a timer fires")};
  }
}

}  // namespace

Answer no_leader(const Moment& moment) {
  if (const NodeView* leader = moment.view.node(moment.view.leader))
    return is_leader(moment, *leader, {});
  Answer answer{.nodes = timer_lines(moment), .goal = scenario::Predicate{scenario::LeaderIs{}}};
  if (const auto gap = unreported_leader(moment)) {
    answer = not_reported(*gap);
  } else {
    explain_no_leader(moment, answer);
  }
  return answer;
}

Answer not_leader(const Moment& moment, const NodeView& node) {
  if (leads(node)) return is_leader(moment, node, node.id);
  for (const NodeValue value : {NodeValue::kRole, NodeValue::kTerm}) {
    if (const auto gap = unreported(moment, node, value); gap && is_up(node))
      return not_reported(*gap);
  }
  Answer answer{.nodes = timer_lines(moment),
                .goal = scenario::Predicate{scenario::LeaderIs{node.id}}};
  explain_not_leading(moment, node, answer);
  const auto among = [&](const std::vector<NodeId>& half) {
    return std::count(half.begin(), half.end(), node.id) != 0;
  };
  if (among(node.config.outgoing) && !among(node.config.voters))
    answer.more.push_back(phrase(
        "{1} is only among the old voters, and loses its vote when the change of members ends",
        node.id));
  const auto transfer = pending_transfer(moment);
  if (transfer && *transfer != answer.reason) answer.more.push_back(*transfer);
  return answer;
}

std::optional<Phrase> pending_transfer(const Moment& moment) {
  const NodeView* leader = moment.view.node(moment.view.leader);
  if (leader == nullptr || leader->transferee == raft::kNoNode) return std::nullopt;
  return phrase("{1} has begun a transfer of the leadership to {2}", leader->id,
                leader->transferee);
}

}  // namespace why
