// The questions about who leads, about a vote, and about a candidate that cannot win.
#include <algorithm>

#include "app/teaching/story/played/contest.h"
#include "app/teaching/story/played/moving.h"
#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"
#include "raft/quorum.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;
using words::Phrase;
using Nodes = std::vector<raft::NodeId>;

std::string one_leads(const Nodes& nodes) {
  std::string text;
  for (const raft::NodeId node : nodes)
    text += (text.empty() ? "leader " : " or leader ") + node_name(node);
  return nodes.size() == 1 ? text : "(" + text + ")";
}

// True if the logs of a majority allow a vote for the node. With `in_reach`, only the nodes that it
// can talk to count.
bool log_can_win(const Moment& moment, const sim::NodeView& node, bool in_reach) {
  const auto would_vote = [&](raft::NodeId voter) {
    const auto& logs = moment.last_entries;
    return logs.contains(voter) && logs.at(voter) <= logs.at(node.id) &&
           (!in_reach || analysis::can_talk(moment.view, node.id, voter));
  };
  return analysis::tally(node.config, would_vote).is_majority();
}

// The nodes beside the winner and the old leader that a learner may think of.
struct Rivals {
  Nodes equals{};    // only the timers choose among them; the winner is one of them
  Nodes slower{};    // they could win, but the winner was told to start at once
  Nodes outdated{};  // their logs cannot win
};

// `eve` is just before the win. A node is outdated only if the picture of the question shows it.
Rivals rivals_of(const Passage& passage, const Headline& win, const Moment& eve) {
  Rivals rivals;
  const bool logs_count = std::none_of(eve.view.nodes.begin(), eve.view.nodes.end(), [](auto& one) {
    return one.mistakes.has(raft::Mistake::kVoteWithoutLogCheck);
  });
  for (const sim::NodeView& node : eve.view.nodes) {
    if (node.id == win.fact.node) rivals.equals.push_back(node.id);
    const sim::NodeView* shown = passage.before.view.node(node.id);
    if (node.id == win.fact.node || node.id == passage.before.view.leader || shown == nullptr ||
        !raft::is_voter(node.config, node.id) ||
        !analysis::can_talk(eve.view, node.id, win.fact.node))
      continue;
    if (log_can_win(eve, node, true)) {
      (win.ordered ? rivals.slower : rivals.equals).push_back(node.id);
    } else if (logs_count && !log_can_win(eve, node, false) &&
               !log_can_win(passage.before, *shown, false)) {
      rivals.outdated.push_back(node.id);
    }
  }
  return rivals;
}

void ask_about_two_leaders(Asker& asker, const sim::NodeView& old, const Headline& win,
                           const Nodes& equals) {
  const Passage& passage = asker.passage();
  const std::string stays = one_leads({old.id}), other = one_leads(equals);
  if (passage.played.chronicle.has_heard(old.id, win.fact.term, passage.span.to) ||
      old.term >= win.fact.term || old.options.check_quorum)
    return;
  const bool paused = passage.after.view.node(old.id)->state == sim::NodeState::kPaused;
  asker.add(
      Topic::kLeader, 9,
      paused ? phrase("Who believes that it leads a little later?")
             : phrase("Who acts as leader a little later?"),
      {{phrase("Only {1}", old.id),
        phrase("The others do not wait for the old leader: a majority can elect a new one."),
        stays + " and not " + other},
       {phrase("Only {1}", one_of(equals)),
        paused ? phrase("{1} is paused, so it still takes itself for the leader of term {2}.",
                        old.id, old.term)
               : phrase("{1} has not heard of the new term, so it still acts as leader.", old.id),
        "not " + stays + " and " + other},
       {phrase("{1}, and also {2}", old.id, one_of(equals)),
        phrase("Raft allows two leaders at once, as long as their terms differ."),
        stays + " and " + other}});
}

Phrase nobody_words(const Moment& now) {
  const auto stopped = [](const sim::NodeView& node) { return node.state != sim::NodeState::kUp; };
  return std::any_of(now.view.nodes.begin(), now.view.nodes.end(), stopped)
             ? phrase("Nobody, until all nodes run")
             : phrase("No node");
}

void ask_about_one_leader(Asker& asker, const sim::NodeView* old, const Headline& win,
                          const Rivals& rivals) {
  const Phrase wins = phrase("{1} wins the election of term {2}.", win.fact.node, win.fact.term);
  std::vector<Choice> choices = {
      {one_of(rivals.equals),
       rivals.equals.size() == 1
           ? wins
           : then(phrase("Each of them could win, and their random timers decide."), wins),
       one_leads(rivals.equals)},
      {nobody_words(asker.passage().before),
       phrase("An election needs only a majority, not all nodes."), "no leader"}};
  int worth = win.ordered ? 1 : 3;
  if (!rivals.slower.empty()) {
    choices.push_back({one_of(rivals.slower),
                       phrase("{1} is told to start an election, and does not wait for its timer.",
                              win.fact.node),
                       one_leads(rivals.slower)});
  }
  if (!rivals.outdated.empty()) {
    choices.push_back({one_of(rivals.outdated),
                       phrase("A node refuses a candidate whose log is behind its own, so such a "
                              "candidate gets no majority."),
                       one_leads(rivals.outdated)});
    worth = win.ordered ? 1 : 8;
  }
  if (old != nullptr) {
    choices.push_back(
        {phrase("Still {1}", old->id),
         old->state == sim::NodeState::kUp
             ? phrase("A leader does not keep its role when a newer term begins.")
             : phrase("A node that is not running sends no heartbeats, so the others replace it."),
         one_leads({old->id})});
  }
  asker.shuffle(choices);
  asker.add(Topic::kLeader, worth, phrase("Who leads next?"), std::move(choices));
}

// Returns 0 unless it is a refusal that follows from the logs, also as the picture of the question
// shows them. It must still be visible afterwards.
int worth_of_vote(const Passage& passage, const sim::Fact& vote) {
  const auto& logs = passage.before.last_entries;
  const raft::Event& core = vote.core;
  if (!logs.contains(vote.node) || !logs.contains(core.peer) || vote.node == core.peer) return 0;
  const sim::NodeView& voter = *passage.after.view.node(vote.node);
  const bool shown = core.reason == raft::Reason::kLogOlder &&
                     logs.at(core.peer) < logs.at(vote.node) && voter.term == vote.term &&
                     voter.vote != core.peer;
  return shown ? 9 : 0;
}

}  // namespace

Status ask_who_leads(Asker& asker) {
  const Passage& passage = asker.passage();
  const sim::NodeView* winner = passage.after.view.node(passage.after.view.leader);
  const sim::NodeView* old = passage.after.view.node(passage.before.view.leader);
  const sim::NodeView* shown = passage.before.view.node(passage.after.view.leader);
  if (winner == nullptr || winner == old || shown == nullptr || shown->term == winner->term)
    return ok();
  const std::span<const Headline> all = passage.headlines();
  const auto win = std::find_if(all.rbegin(), all.rend(), [&](const Headline& one) {
    return one.news == News::kLeader && one.fact.node == winner->id;
  });
  if (win == all.rend()) return ok();
  // The step before has told whom the voters refuse.
  const auto earlier = passage.played.chronicle.headlines({{}, passage.span.from});
  if (!earlier.empty() && earlier.back().refusal == raft::Reason::kLogOlder) return ok();
  session::Session& session = passage.played.session;
  RAFT_TRY_ASSIGN(const Moment eve, moment_at(session, {win->at.at, win->at.events - 1}));
  RAFT_TRY(move_session(session, passage.span.to));
  const Rivals rivals = rivals_of(passage, *win, eve);
  // "One of all nodes" is no answer to think about.
  if (rivals.equals.size() == passage.after.view.nodes.size()) return ok();
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  if (leaders.size() == 1) ask_about_one_leader(asker, old, *win, rivals);
  if (leaders.size() == 2 && leaders.front() == old)
    ask_about_two_leaders(asker, *old, *win, rivals.equals);
  return ok();
}

bool ask_how_many_win(Asker& asker, Topic topic, int worth, const Nodes& rivals) {
  const Moment& after = asker.passage().after;
  const std::string one = one_leads({rivals.front()}), other = one_leads({rivals.back()});
  const bool both = after.leaders().size() > 1;
  return asker.add(
      topic, worth,
      phrase("How many leaders does term {1} get?", after.view.node(rivals.front())->term),
      {{phrase("No leader"),
        both ? phrase("Neither needs the other's vote: a majority is enough.")
             : phrase("No candidate gets the votes of a majority, so the term stays without one."),
        "not " + one_leads(rivals)},
       {phrase("One leader"),
        both ? phrase("That holds only if each node keeps to one vote in a term.")
             : phrase("A term has at most one leader, but it need not have one."),
        one_leads(rivals) + " and not (" + one + " and " + other + ")"},
       {phrase("Two leaders"),
        both ? phrase("A node votes for both, so both count a majority.")
             : phrase("A majority counts all voters, so two candidates cannot both have one."),
        one + " and " + other}});
}

void ask_about_a_tie(Asker& asker) {
  const Passage& passage = asker.passage();
  const std::vector<const Headline*> lost = passage.all(News::kNoWinner);
  if (lost.empty() || passage.after.leaders().size() > 1) return;
  const std::optional<Tie> tie =
      tie_of(passage.after, passage.played.chronicle, lost.back()->fact.node);
  if (!tie || tie->votes.size() != 2) return;
  const Nodes rivals = {tie->votes.front().first, tie->votes.back().first};
  // Unless the links decide who votes for whom, chance does.
  for (const sim::NodeView& voter : passage.after.view.nodes) {
    if (analysis::can_talk(passage.after.view, voter.id, rivals.front()) &&
        analysis::can_talk(passage.after.view, voter.id, rivals.back()))
      return;
  }
  const auto starts_both = [&](const Headline& one) {
    return starters_from(one, passage.headlines()).size() == 2;
  };
  if (std::any_of(passage.headlines().begin(), passage.headlines().end(), starts_both))
    ask_how_many_win(asker, Topic::kCandidate, 9, rivals);
}

void ask_about_a_vote(Asker& asker) {
  const Passage& passage = asker.passage();
  const sim::Fact* best = nullptr;
  int worth = 0;
  for (const sim::Fact& vote : passage.played.chronicle.ballots(passage.span)) {
    if (vote.kind != sim::FactKind::kVote || vote.core.pre_vote ||
        worth_of_vote(passage, vote) <= worth)
      continue;
    best = &vote;
    worth = worth_of_vote(passage, vote);
  }
  if (best == nullptr) return;
  const raft::Event& vote = best->core;
  const std::string votes = "vote " + node_name(best->node) + " = " + node_name(vote.peer);
  asker.add(
      Topic::kVote, worth,
      then(
          passage.all(News::kSetting).empty() ? phrase("{1} asks for votes.", vote.peer) : Phrase(),
          phrase("Does {2} vote for {1} in term {3}?", vote.peer, best->node, best->term)),
      {{phrase("It grants its vote"),
        phrase("A new term is not enough: the voter also compares the logs."), votes},
       {phrase("It refuses"),
        phrase("The log of {1} ends with entry {2} of term {3}, so it is behind that of {4}, which "
               "ends with entry {5} of term {6}.",
               vote.peer, vote.index, vote.term, best->node, vote.other_index, vote.other_term),
        "not " + votes}});
}

void ask_about_a_candidate(Asker& asker) {
  const Passage& passage = asker.passage();
  const std::span<const Headline> all = passage.headlines();
  if (all.size() != 1 || all.front().news != News::kNoWinner ||
      all.front().fact.core.reason != raft::Reason::kElectionTimeout)
    return;
  // The timer may have run out before the question.
  if (all.front().fact.event <= passage.span.from.events) return;
  ask_about_a_timeout(asker, all.front().fact);
}

void ask_about_a_timeout(Asker& asker, const sim::Fact& start) {
  const Passage& passage = asker.passage();
  const sim::NodeView* node = passage.before.view.node(start.node);
  if (node == nullptr || node->state != sim::NodeState::kUp ||
      analysis::reach_of(passage.before.view, *node).is_majority())
    return;
  const bool trial = start.role == raft::Role::kPreCandidate;
  if (trial != (passage.after.view.node(node->id)->term == node->term)) return;
  const std::string leads = one_leads({node->id});
  const std::string rises =
      "term " + node_name(node->id) + " > " + std::to_string(node->term.value);
  std::vector<Choice> choices = {
      {phrase("It becomes leader"),
       phrase("A majority counts all voters, also those that a node cannot reach."), leads},
      {phrase("It loses, but its term rises"),
       trial ? phrase("With pre-vote, a node raises its term only if a majority would vote for it.")
             : phrase("A candidate raises its term first, before it knows whether it can win."),
       "not " + leads + " and " + rises},
      {phrase("Its term stays the same"),
       trial ? phrase("It first asks whether it could win, and no majority answers.")
             : phrase("A node cannot know that it is hopeless, so it starts an election anyway."),
       "not " + leads + " and not " + rises}};
  asker.shuffle(choices);
  asker.add(Topic::kCandidate, trial ? 9 : 7,
            trial ? phrase("Pre-vote is on, and the timer of {1} runs out. What happens?", node->id)
                  : phrase("The timer of {1} runs out. What happens?", node->id),
            std::move(choices));
}

}  // namespace story
