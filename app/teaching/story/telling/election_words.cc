// Tells who wins an election, who does not, and why a leader steps down.
#include <algorithm>
#include <set>

#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/reason.h"
#include "app/teaching/story/played/contest.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"
#include "kv/command.h"
#include "raft/node_name.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// The last picture may show more votes, because the others arrive later.
Phrase tally_words(const sim::Fact& win) {
  const raft::VoteCount& votes = win.core.votes;
  if (votes.voters == 0) return {};
  if (votes.voters == 1 && !votes.joint)
    return phrase("{1} is the only voter, so it wins at once.", win.node);
  return phrase("{1} wins as soon as it has the votes of {2}.", win.node,
                words::majority_words(votes));
}

Phrase rival_words(const Passage& passage, const sim::NodeView& old, const sim::NodeView& winner) {
  if (old.term == winner.term)
    return phrase("Both {1} and {2} lead term {3}.", old.id, winner.id, winner.term);
  if (old.state == sim::NodeState::kPaused)
    return phrase("{1} is paused, so it still takes itself for the leader of term {2}.", old.id,
                  old.term);
  return passage.played.chronicle.has_heard(old.id, winner.term, passage.span.to)
             ? phrase("{1} still acts as leader of term {2}.", old.id, old.term)
             : phrase("{1} has not heard of term {2}, so it still acts as leader of term {3}.",
                      old.id, winner.term, old.term);
}

// Tells why nodes with entries that the winner lacks could vote for it. Empty if there are none.
Phrase newer_term_words(const Passage& passage, const sim::NodeView& winner) {
  const auto& logs = passage.before.last_entries;
  std::vector<raft::NodeId> voters;
  for (const sim::NodeView& node : passage.after.view.nodes) {
    if (node.term == winner.term && node.vote == winner.id && logs.contains(node.id) &&
        logs.contains(winner.id) && logs.at(node.id).first < logs.at(winner.id).first &&
        logs.at(node.id).second >= logs.at(winner.id).second)
      voters.push_back(node.id);
  }
  if (voters.empty()) return {};
  return phrase("{1} can vote for {2}, because the log of {2} ends with a newer term.",
                all_of(voters), winner.id);
}

// Returns the nodes that have refused the candidate for this reason.
std::vector<raft::NodeId> refusers_of(const Passage& passage, const Headline& candidacy,
                                      raft::Reason reason) {
  const sim::Fact& start = candidacy.fact;
  std::set<raft::NodeId> nodes;
  for (const sim::Fact& vote :
       passage.played.chronicle.ballots({{start.at, start.event}, candidacy.at})) {
    if (vote.kind == sim::FactKind::kVote && vote.core.peer == start.node &&
        vote.core.reason == reason && (vote.core.pre_vote || vote.term == start.term))
      nodes.insert(vote.node);
  }
  return {nodes.begin(), nodes.end()};
}

// Explains why the term has risen by more than one since the last leader. Empty if it has not.
Phrase skipped_terms_words(const Passage& passage, const Headline& win) {
  const bool boots =
      !passage.after.view.config.boots.empty() || !passage.played.session.held_at_boot().empty();
  std::uint64_t led = 0;
  for (const sim::Fact& fact :
       passage.played.chronicle.ballots({{}, passage.played.chronicle.end()})) {
    if (fact.role == raft::Role::kLeader && fact.term < win.fact.term)
      led = std::max(led, fact.term.value);
  }
  const std::uint64_t first = led + 1, last = win.fact.term.value - 1;
  if (first > last || (led == 0 && boots)) return {};
  return first == last ? phrase("Term {1} had no winner.", first)
                       : phrase("The terms {1} to {2} had no winner.", first, last);
}

// Names the newest write that was committed before the election. Empty unless the winner has it.
// A `cas` is passed over, because the log has its entry even if it did not match.
Phrase kept_write_words(const Passage& passage, const Headline& win) {
  const sim::NodeView& winner = *passage.played.session.view().node(win.fact.node);
  for (std::uint64_t index = winner.last.value; index >= winner.first.value; --index) {
    const Life& life = passage.lives().of(*winner.log->entry({index}));
    if (life.client == 0 || life.label.empty() || !life.is_committed(win.at.events - 1)) continue;
    const Result<kv::Command> command = kv::decode(life.entry->data);
    if (!command || command->op != kv::Op::kCas)
      return phrase("Its log still has “{1}”.", life.label);
  }
  return {};
}

bool has_writes(const Passage& passage) {
  const auto all = passage.played.chronicle.headlines({{}, passage.played.chronicle.end()});
  return std::any_of(all.begin(), all.end(), [](const Headline& one) { return one.is_write(); });
}

// Beside logs, the votes would take the room of the commands.
std::string vote_focus(const Passage& passage) {
  return has_writes(passage) ? "show only, show count" : "show only, show vote";
}

StepWords tie_step(const Passage& passage, const Tie& tie) {
  StepWords point{.title = tie.split
                               ? phrase("The votes of term {1} are split", tie.term)
                               : phrase("No candidate of term {1} reaches a majority", tie.term),
                  .focus = vote_focus(passage)};
  const analysis::Count first = tie.votes.front().second;
  std::vector<raft::NodeId> candidates;
  bool even = true;
  for (const auto& [candidate, votes] : tie.votes) {
    candidates.push_back(candidate);
    even = even && votes.have == first.have;
    point.text =
        then(point.text, phrase("{1} gets {2} of {3} votes.", candidate, votes.have, votes.of));
  }
  if (even)
    point.text = phrase("{1} each get {2} of {3} votes.", all_of(candidates), first.have, first.of);
  point.text = then(point.text,
                    tie.split ? phrase("A leader needs {1}, and no node votes twice.", first.need())
                              : phrase("A candidate needs the votes of a majority."));
  return point;
}

// Returns the focus on the refusals that are on their way to the candidate.
std::string refusal_focus(const Passage& passage, raft::NodeId candidate,
                          const std::vector<raft::NodeId>& refusers) {
  std::string links;
  for (const raft::NodeId refuser : refusers)
    links += "link " + raft::node_name(refuser) + "->" + raft::node_name(candidate) + ", ";
  return passage.played.session.view().messages.empty() ? plain_focus(candidate)
                                                        : links + plain_focus(candidate);
}

}  // namespace

StepWords win_step(const Passage& passage, const Headline& win) {
  const sim::Fact& fact = win.fact;
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  const sim::NodeView& winner = *passage.after.view.node(fact.node);
  if (winner.term != fact.term || std::count(leaders.begin(), leaders.end(), &winner) == 0)
    return {};
  StepWords point{words::headline_of(fact).what, tally_words(fact), {}, plain_focus()};
  const auto& nodes = passage.after.view.nodes;
  const auto is_in_the_way = [&](const sim::NodeView& node) {
    const bool runs = node.state == sim::NodeState::kUp;
    return runs && node.id != winner.id &&
           (node.role != sim::RoleName::kFollower ||
            !analysis::can_talk(passage.after.view, node.id, winner.id));
  };
  if (!point.text.empty() && std::none_of(nodes.begin(), nodes.end(), is_in_the_way))
    point.focus += ", show election";
  if (point.text.empty()) point.text = winner.mistakes.empty() ? rule_words(fact) : Phrase();
  if (leaders.size() > 1 && leaders.back()->term == winner.term) {
    const sim::NodeView& old = leaders.front() == &winner ? *leaders[1] : *leaders.front();
    if (leaders.size() == 2)
      point.title = phrase("Now there are two leaders: {1} and {2}", old.id, winner.id);
    point.text = then(then(skipped_terms_words(passage, win), point.text),
                      rival_words(passage, old, winner));
  } else if (win.ordered) {
    // A command needs no second sentence.
    if (passage.all(News::kSetting).empty())
      point.text = then(phrase("{1} does not wait for its timer.", fact.node), point.text);
    point.text = then(point.text, newer_term_words(passage, winner));
  } else {
    const Phrase skipped = skipped_terms_words(passage, win);
    Phrase log = newer_term_words(passage, winner);
    if (log.empty()) log = kept_write_words(passage, win);
    // A slide has room for three sentences.
    if ((skipped.empty() || log.empty()) && fact.core.votes.voters != 1)
      point.text =
          then(phrase("The timer of {1} ran out, so it asked for votes.", fact.node), point.text);
    point.text = then(then(skipped, point.text), log);
  }
  // If a run has writes, its pictures show this entry from now on.
  if (!passage.has_had(News::kLeader) && leaders.size() == 1 && winner.last.value == 1 &&
      !winner.options.is_figure_2() && has_writes(passage))
    point.text = then(point.text, phrase("A new leader begins with a no-op."));
  return point;
}

StepWords handover_step(const Passage& passage, const Headline& order) {
  const raft::NodeId leader = order.fact.from.node, heir = order.fact.to.node;
  StepWords point{.focus = message_focus(passage, order.fact)};
  if (point.focus.empty()) return {};
  point.title = phrase("{1} tells {2} to take over", leader, heir);
  if (passage.after.last_entries.at(leader) == passage.after.last_entries.at(heir))
    point.text = phrase("{1} has made sure that {2} has its whole log, so that nothing is lost.",
                        leader, heir);
  return point;
}

StepWords step_down_step(const Passage& passage, const Headline& step_down) {
  const sim::Fact& fact = step_down.fact;
  const Moment& now = passage.after;
  const sim::NodeView& node = *now.view.node(fact.node);
  if (node.role == sim::RoleName::kLeader || node.state != sim::NodeState::kUp) return {};
  StepWords point{words::done_by(fact.node, words::deed::steps_down()),
                  phrase("{1} no longer acts as leader.", fact.node),
                  {},
                  plain_focus(fact.node)};
  if (fact.core.reason == raft::Reason::kHigherTermSeen && fact.core.peer != raft::kNoNode) {
    point.title =
        phrase("{1} steps down, because {2} has a higher term", fact.node, fact.core.peer);
    point.text =
        then(phrase("{1} learns of term {2} from {3}.", fact.node, fact.term, fact.core.peer),
             rule_words(fact));
    if (now.leaders().empty()) point.text = then(point.text, phrase("Now no node leads."));
  } else if (fact.core.reason == raft::Reason::kQuorumLost) {
    point.title = phrase("{1} steps down, because it has lost its majority", fact.node);
    point.text = phrase(
        "No majority has answered {1} for an election timeout. With check-quorum, such a leader "
        "gives up.",
        fact.node);
  } else if (fact.core.reason == raft::Reason::kRemovedFromConfig) {
    point.title = phrase("{1} is no longer a voter, and steps down", fact.node);
    point.text =
        phrase("It has led until this change was committed. Now the voters need a new leader.");
  }
  return point;
}

StepWords no_winner_step(const Passage& passage, const Headline& candidacy) {
  const sim::Fact& fact = candidacy.fact;
  const Moment& now = passage.after;
  const sim::NodeView& node = *now.view.node(fact.node);
  if (node.state != sim::NodeState::kUp || node.role == sim::RoleName::kLeader ||
      node.term != fact.term)
    return {};
  const bool trial = fact.role == raft::Role::kPreCandidate;
  const auto tie =
      trial || now.majority == 0 ? std::nullopt : tie_of(now, passage.played.chronicle, node.id);
  // If nobody can win, a second candidate would only repeat the first.
  if (tie && now.election.flow == analysis::Flow::kBlocked && passage.has_had(News::kNoWinner))
    return tie_step(passage, *tie);
  // Candidates that are cut off from each other are rivals only if the teacher has set them up.
  if (tie && (tie->split || fact.core.reason == raft::Reason::kAskedToCampaign))
    return tie_step(passage, *tie);
  const analysis::Tally reach = analysis::reach_of(now.view, node);
  StepWords point{.focus = "show only, show count"};
  if (!reach.is_majority() && !reach.is_joint()) {
    point.title = trial ? phrase("{1} cannot win, and keeps its term", node.id)
                        : phrase("{1} cannot win, but its term rises to {2}", node.id, node.term);
    point.text = then(
        short_reach_words(now, node),
        trial
            ? phrase("With pre-vote, a node raises its term only if a majority would vote for it.")
            : phrase("Each time that its timer runs out, it starts an election in a new term."));
    return point;
  }
  const auto stricter = refusers_of(passage, candidacy, raft::Reason::kLogOlder);
  const auto taken = refusers_of(passage, candidacy, raft::Reason::kAlreadyVoted);
  if (!stricter.empty()) {
    point.title = phrase("{1} is refused, because its log is behind", node.id);
    point.text = phrase("It gets no vote from {1}.", one_of(stricter));
    // Once a majority has refused it, the picture no longer shows it as a candidate.
    if (node.role == sim::RoleName::kFollower)
      point.text = then(point.text, phrase("It is a follower again."));
    point.text =
        then(point.text, phrase("A node refuses a candidate whose log is behind its own."));
    point.focus = refusal_focus(passage, node.id, stricter);
  } else if (!taken.empty() && !trial) {
    point.title = phrase("{1} asks for votes, but has no majority", node.id);
    point.text = phrase("{1} gets no vote from {2}, because a node has only one vote in each term.",
                        node.id, one_of(taken));
    point.text =
        then(point.text, phrase("Without a majority, a candidate waits for a new random timeout."));
    point.focus = vote_focus(passage);
  } else {
    point.title = phrase("{1} asks for votes, but has no majority", node.id);
    point.text = phrase("A candidate needs the votes of a majority.");
  }
  return point;
}

StepWords timer_step(const Passage& passage) {
  const sim::Position now = passage.span.to;
  for (const sim::Fact& fact : passage.played.chronicle.ballots({now, {now.at, now.events + 1}})) {
    if (fact.at != now.at || fact.core.reason != raft::Reason::kElectionTimeout) continue;
    return {phrase("The timer of {1} runs out next", fact.node),
            phrase("Each node draws its timeout at random, so the timers seldom run out together."),
            {},
            plain_focus(fact.node) + ", show timer, show timeout"};
  }
  return {};
}

StepWords last_try_step(const Passage& passage) {
  const std::span<const sim::Fact> ballots = passage.played.chronicle.ballots(passage.span);
  for (auto start = ballots.rbegin(); start != ballots.rend(); ++start) {
    if (start->kind != sim::FactKind::kRole ||
        (start->role != raft::Role::kCandidate && start->role != raft::Role::kPreCandidate))
      continue;
    const Headline candidacy{News::kNoWinner, passage.span.to, *start};
    const auto tie = tie_of(passage.after, passage.played.chronicle, start->node);
    if (!analysis::is_cut_off(passage.after.view, *passage.after.view.node(start->node)) &&
        !(tie && tie->split) && refusers_of(passage, candidacy, raft::Reason::kLogOlder).empty())
      continue;
    if (StepWords point = no_winner_step(passage, candidacy); !point.title.empty()) return point;
  }
  return {};
}

}  // namespace story
