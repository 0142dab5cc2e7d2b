// The questions about who leads, about a vote, and about a candidate that cannot win.
#include <algorithm>

#include "app/simulation/analysis/elections.h"
#include "app/teaching/lesson/outline/moving.h"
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

struct Win {
  raft::NodeId node;
  raft::Term term;
  bool ordered = false;  // a command or a handover began its election, and no timer
};

// The nodes beside the winner and the old leader that a learner may think of.
struct Rivals {
  Nodes equals{};    // only the timers choose among them; the winner is one of them
  Nodes slower{};    // they could win, but the winner was told to start at once
  Nodes outdated{};  // their logs cannot win
};

// `eve` is just before the win. A node is outdated only if the picture of the question shows it.
Rivals rivals_of(const Passage& passage, const Win& win, const Moment& eve) {
  Rivals rivals;
  const bool logs_count = std::none_of(eve.view.nodes.begin(), eve.view.nodes.end(), [](auto& one) {
    return one.mistakes.has(raft::Mistake::kVoteWithoutLogCheck);
  });
  for (const sim::NodeView& node : eve.view.nodes) {
    if (node.id == win.node) rivals.equals.push_back(node.id);
    const sim::NodeView* shown = passage.before.view.node(node.id);
    if (node.id == win.node || node.id == passage.before.view.leader || shown == nullptr ||
        !raft::is_voter(node.config, node.id) || !analysis::can_talk(eve.view, node.id, win.node))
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

void ask_about_two_leaders(Asker& asker, const sim::NodeView& old, const Win& win,
                           const Nodes& equals) {
  const Passage& passage = asker.passage();
  const std::string stays = one_leads({old.id}), other = one_leads(equals);
  if (old.term >= win.term || old.options.check_quorum) return;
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

void ask_about_one_leader(Asker& asker, const sim::NodeView* old, const Win& win,
                          const Rivals& rivals) {
  const Phrase wins = phrase("{1} wins the election of term {2}.", win.node, win.term);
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
    choices.push_back(
        {one_of(rivals.slower),
         phrase("{1} is told to start an election, and does not wait for its timer.", win.node),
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

// True for a refusal that follows from the logs, also as the picture of the question shows them. It
// must still be visible afterwards.
bool refuses_by_logs(const Passage& passage, const Decided& vote) {
  const auto& logs = passage.before.last_entries;
  if (!is_refusal_of_log(vote) || vote.letter.type != "vote" || !logs.contains(vote.who.node) ||
      !logs.contains(vote.peer))
    return false;
  const sim::NodeView& voter = *passage.after.view.node(vote.who.node);
  return logs.at(vote.peer) < logs.at(voter.id) && voter.term == vote.letter.head.term &&
         voter.vote != vote.peer;
}

}  // namespace

bool is_refusal_of_log(const Decided& decided) {
  return decided.rule == decisions::AnyRule(raft::Rule::kLogOlder) && decided.answer;
}

bool has_timed_out(const Passage& passage, const Decided& candidacy) {
  return passage.played.session.command_at(candidacy.id.event) == nullptr &&
         candidacy.letter.id == 0;
}

bool was_won_by_timer(const Passage& passage, const Decided& victory) {
  // A pre-vote that succeeds belongs to the same candidacy.
  const auto start = last_decided(passage.played, victory.position(), [&](const Decided& one) {
    return one.who == victory.who && is_candidacy(one) && one.letter.type != "pre-vote-reply";
  });
  return start && has_timed_out(passage, *start);
}

Status ask_who_leads(Asker& asker) {
  const Passage& passage = asker.passage();
  const sim::NodeView* winner = passage.after.view.node(passage.after.view.leader);
  const sim::NodeView* old = passage.after.view.node(passage.before.view.leader);
  const sim::NodeView* shown = passage.before.view.node(passage.after.view.leader);
  if (winner == nullptr || winner == old || shown == nullptr || shown->term == winner->term)
    return ok();
  const std::vector<const Decided*> wins = passage.all(decisions::is_victory);
  if (wins.empty() || wins.back()->who.node != winner->id) return ok();
  // The step before has told whom the voters refuse.
  if (const auto last = passage.last_turn_before(); last && is_refusal_of_log(*last)) return ok();
  const Win win{winner->id, winner->term, !was_won_by_timer(passage, *wins.back())};
  session::Session& session = passage.played.session;
  RAFT_TRY_ASSIGN(const Moment eve,
                  moment_at(session, {wins.back()->at, wins.back()->id.event - 1}));
  RAFT_TRY(move_session(session, passage.span.to));
  const Rivals rivals = rivals_of(passage, win, eve);
  // "One of all nodes" is no answer to think about.
  if (rivals.equals.size() == passage.after.view.nodes.size()) return ok();
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  if (leaders.size() == 1) ask_about_one_leader(asker, old, win, rivals);
  if (leaders.size() == 2 && leaders.front() == old)
    ask_about_two_leaders(asker, *old, win, rivals.equals);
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
  const std::vector<const Decided*> orders = passage.all(decisions::command_of<sim::Campaign>);
  if (orders.size() != 2 || orders[0]->at != orders[1]->at || !passage.after.leaders().empty())
    return;
  const raft::Term term = passage.after.view.term;
  const std::optional<analysis::Tie> tie = analysis::tie_in(passage.after.view, term);
  // A later command may still give that term a leader.
  const auto wins = [term](const Decided& one) { return is_victory(one) && one.seen.term == term; };
  if (!tie || tie->votes.size() != 2 || last_decided(passage.played, passage.played.end, wins))
    return;
  const Nodes rivals = {tie->votes.front().first, tie->votes.back().first};
  // Unless the links decide who votes for whom, chance does.
  for (const sim::NodeView& voter : passage.after.view.nodes) {
    if (analysis::can_talk(passage.after.view, voter.id, rivals.front()) &&
        analysis::can_talk(passage.after.view, voter.id, rivals.back()))
      return;
  }
  ask_how_many_win(asker, Topic::kCandidate, 9, rivals);
}

void ask_about_a_vote(Asker& asker) {
  const Passage& passage = asker.passage();
  const auto refusals =
      passage.all([&](const Decided& one) { return refuses_by_logs(passage, one); });
  if (refusals.empty()) return;
  const decisions::Seen& voter = refusals.front()->seen;
  const decisions::MessageHead& asked = voter.message;
  const std::string votes = "vote " + node_name(voter.node) + " = " + node_name(asked.from);
  const bool is_unheard =
      passage.has(decisions::is_candidacy) && !passage.has(decisions::command_of<sim::Campaign>);
  asker.add(
      Topic::kVote, 9,
      then(is_unheard ? phrase("{1} asks for votes.", asked.from) : Phrase(),
           phrase("Does {2} vote for {1} in term {3}?", asked.from, voter.node, asked.term)),
      {{phrase("It grants its vote"),
        phrase("A new term is not enough: the voter also compares the logs."), votes},
       {phrase("It refuses"),
        phrase("The log of {1} ends with entry {2} of term {3}, so it is behind that of {4}, which "
               "ends with entry {5} of term {6}.",
               asked.from, asked.index, asked.log_term, voter.node, voter.last, voter.last_term),
        "not " + votes}});
}

void ask_about_a_candidate(Asker& asker) {
  const Passage& passage = asker.passage();
  const std::vector<const Decided*> starts = passage.all(decisions::is_candidacy);
  if (!starts.empty() && passage.deeds().empty() && has_timed_out(passage, *starts.back()))
    ask_about_a_timeout(asker, *starts.back());
}

void ask_about_a_timeout(Asker& asker, const Decided& start) {
  const Passage& passage = asker.passage();
  const sim::NodeView* node = passage.before.view.node(start.who.node);
  if (node == nullptr || node->state != sim::NodeState::kUp ||
      analysis::reach_of(passage.before.view, *node).is_majority())
    return;
  const bool trial = takes_role(start, raft::Role::kPreCandidate);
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
