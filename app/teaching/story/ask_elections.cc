// The questions about who leads, and about a vote.
#include <algorithm>

#include "app/teaching/story/asker.h"
#include "app/teaching/story/wording.h"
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

bool can_talk(const Moment& moment, raft::NodeId one, raft::NodeId other) {
  const auto cuts = [&](const sim::LinkView& link) {
    return link.cut && std::minmax(link.from.node, link.to.node) == std::minmax(one, other);
  };
  return moment.view.node(one)->state == sim::NodeState::kUp &&
         moment.view.node(other)->state == sim::NodeState::kUp &&
         std::none_of(moment.view.links.begin(), moment.view.links.end(), cuts);
}

// True if the logs of a majority allow a vote for the node. With `in_reach`, only the nodes that it
// can talk to count.
bool log_can_win(const Moment& moment, const sim::NodeView& node, bool in_reach) {
  raft::Votes votes;
  for (const auto& [voter, last] : moment.last_entries) {
    votes.emplace_back(voter, last <= moment.last_entries.at(node.id) &&
                                  (!in_reach || can_talk(moment, node.id, voter)));
  }
  return raft::vote_result(node.config, votes) == raft::VoteResult::kWon;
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
        !raft::is_voter(node.config, node.id) || !can_talk(eve, node.id, win.fact.node))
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
  const Phrase wins = phrase("{1} wins the election of term {2}.", win.fact.node, win.fact.term);
  const Phrase unaware =
      passage.played.chronicle.has_heard(old.id, win.fact.term, passage.span.to) ||
              old.term == win.fact.term
          ? phrase("{1} still acts as leader of term {2}.", old.id, old.term)
          : phrase("{1} has not heard of the new term, so it still acts as leader.", old.id);
  asker.add(Topic::kLeader, 9, phrase("Who acts as leader after the next step?"),
            {{phrase("Only {1}", old.id), wins, stays + " and not " + other},
             {phrase("Only {1}", one_of(equals)), unaware, "not " + stays + " and " + other},
             {phrase("{1}, and also {2}", old.id, one_of(equals)), then(wins, unaware),
              stays + " and " + other}});
}

void ask_about_one_leader(Asker& asker, const sim::NodeView* old, const Headline& win,
                          const Rivals& rivals) {
  const Phrase wins = phrase("{1} wins the election of term {2}.", win.fact.node, win.fact.term);
  std::vector<Choice> choices = {{one_of(rivals.equals), wins, one_leads(rivals.equals)},
                                 {phrase("No node"), wins, "no leader"}};
  int worth = 2;
  if (!rivals.slower.empty()) {
    choices.push_back({one_of(rivals.slower),
                       phrase("{1} is told to start an election, and does not wait for its timer.",
                              win.fact.node),
                       one_leads(rivals.slower)});
  }
  if (!rivals.outdated.empty()) {
    choices.push_back({one_of(rivals.outdated),
                       phrase("Too many nodes have a log that is more up to date, and a node "
                              "votes for no log that is behind its own."),
                       one_leads(rivals.outdated)});
    worth = 8;
  }
  if (old != nullptr) {
    choices.push_back({phrase("Still {1}", old->id),
                       old->state == sim::NodeState::kUp
                           ? phrase("{1} no longer acts as leader.", old->id)
                           : phrase("{1} is not running.", old->id),
                       one_leads({old->id})});
    worth = std::max(worth, 5);
  }
  asker.shuffle(choices);
  asker.add(Topic::kLeader, worth, phrase("Who leads after the next step?"), std::move(choices));
}

// Returns 0 unless the answer follows from the logs, also as the picture of the question shows
// them. It must still be visible afterwards.
int worth_of_vote(const Passage& passage, const sim::Fact& vote) {
  const auto& logs = passage.before.last_entries;
  const raft::Event& core = vote.core;
  if (!logs.contains(vote.node) || !logs.contains(core.peer) || vote.node == core.peer) return 0;
  const bool granted = core.kind == raft::EventKind::kVoteGranted;
  const bool behind =
      std::pair(core.term, core.index) < std::pair(core.other_term, core.other_index);
  const bool by_logs = granted ? !behind : core.reason == raft::Reason::kLogOlder;
  const sim::NodeView& voter = *passage.after.view.node(vote.node);
  if (!by_logs || behind != (logs.at(core.peer) < logs.at(vote.node)) || voter.term != vote.term ||
      granted != (voter.vote == core.peer))
    return 0;
  return behind ? 7 : 2;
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
  session::Session& session = passage.played.session;
  RAFT_TRY_ASSIGN(const Moment eve, moment_at(session, {win->at.at, win->at.events - 1}));
  RAFT_TRY(session.seek(session::AtPosition{passage.span.to}));
  const Rivals rivals = rivals_of(passage, *win, eve);
  // "One of all nodes" is no answer to think about.
  if (rivals.equals.size() == passage.after.view.nodes.size()) return ok();
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  if (leaders.size() == 1) ask_about_one_leader(asker, old, *win, rivals);
  if (leaders.size() == 2 && leaders.front() == old)
    ask_about_two_leaders(asker, *old, *win, rivals.equals);
  return ok();
}

void ask_about_a_vote(Asker& asker) {
  const Passage& passage = asker.passage();
  const sim::Fact* best = nullptr;
  int worth = 0;
  for (const sim::Fact* vote : passage.played.chronicle.votes(passage.span)) {
    if (worth_of_vote(passage, *vote) <= worth) continue;
    best = vote;
    worth = worth_of_vote(passage, *vote);
  }
  if (best == nullptr) return;
  const raft::Event& vote = best->core;
  const Phrase reason = then(
      phrase("At the vote, the log of {1} ends with entry {2} of term {3}, and that of {4} with "
             "entry {5} of term {6}.",
             vote.peer, vote.index, vote.term, best->node, vote.other_index, vote.other_term),
      vote.kind == raft::EventKind::kVoteGranted
          ? phrase("So {1} is not behind, and {2} grants its vote.", vote.peer, best->node)
          : phrase("A node votes for no log that is behind its own."));
  const std::string votes = "vote " + node_name(best->node) + " = " + node_name(vote.peer);
  asker.add(Topic::kVote, worth,
            phrase("{1} asks {2} for its vote in term {3}. What does {2} answer?", vote.peer,
                   best->node, best->term),
            {{phrase("It grants its vote"), reason, votes},
             {phrase("It refuses"), reason, "not " + votes}});
}

}  // namespace story
