// The questions about a change of the leader, and about a change of the members.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;

void ask_how_it_takes_over(Asker& asker) {
  const Passage& passage = asker.passage();
  const auto earlier = passage.played.chronicle.headlines({{}, passage.span.from});
  if (earlier.empty() || earlier.back().news != News::kHandover) return;
  const sim::NodeView& heir = *passage.before.view.node(earlier.back().fact.to.node);
  const sim::RoleName role = passage.after.view.node(heir.id)->role;
  if (heir.role != sim::RoleName::kFollower ||
      (role != sim::RoleName::kCandidate && role != sim::RoleName::kLeader))
    return;
  const std::string leads = "leader " + node_name(heir.id);
  const std::string rises = "term " + node_name(heir.id) + " > " + std::to_string(heir.term.value);
  std::vector<Choice> choices = {
      {phrase("It leads the same term"),
       phrase("A term has at most one leader, so nobody can pass it on."),
       leads + " and not " + rises},
      {phrase("It starts an election"),
       phrase("Even a chosen successor needs a new term, and the votes of a majority."), rises},
      {phrase("It waits for its timer"), phrase("The order is there to save this wait."),
       "not " + leads + " and not " + rises}};
  asker.shuffle(choices);
  asker.add(Topic::kHandover, 9, phrase("The order reaches {1}. What does it do?", heir.id),
            std::move(choices));
}

// Returns the newest write that a user's client has seen succeed, or null.
const sim::RequestView* newest_write(const Moment& moment) {
  for (std::size_t i = moment.view.requests.size(); i-- > 0;) {
    const sim::RequestView& request = moment.view.requests[i];
    if (request.client < sim::kFirstWorkloadClient && request.outcome == sim::Outcome::kOk &&
        request.request.operation == sim::Operation::kPut)
      return &request;
  }
  return nullptr;
}

void ask_what_survives(Asker& asker) {
  const Passage& passage = asker.passage();
  const std::vector<const Headline*> wins = passage.all(News::kLeader);
  const sim::RequestView* write = newest_write(passage.before);
  const auto& nodes = passage.after.view.nodes;
  const auto errs = [](const sim::NodeView& node) { return !node.mistakes.empty(); };
  if (wins.size() != 1 || wins.front()->ordered || write == nullptr ||
      passage.before.view.leader != raft::kNoNode ||
      std::any_of(nodes.begin(), nodes.end(), errs) ||
      passage.played.chronicle.first_violation() != nullptr)
    return;
  // An earlier step has told the rule.
  const auto earlier = passage.played.chronicle.headlines({{}, passage.span.from});
  const auto tells_rule = [](const Headline& one) {
    return one.refusal == raft::Reason::kLogOlder;
  };
  if (std::any_of(earlier.begin(), earlier.end(), tells_rule)) return;
  const std::uint64_t now = passage.span.from.events;
  for (const Life* life : passage.lives().of_request(*write, now)) {
    if (!life->is_committed(now)) continue;
    ask_if_the_winner_has(asker, wins.front()->fact.node, life->entry->index, *write);
    return;
  }
}

}  // namespace

void ask_if_the_winner_has(Asker& asker, raft::NodeId winner, raft::Index index,
                           const sim::RequestView& write) {
  const std::string name = node_name(winner);
  const std::string leads = "leader " + name + " and last " + name;
  // In etcd, the winner's no-op follows the entry.
  const bool has_no_op = !asker.passage().before.view.config.is_figure_2();
  const std::string entry = std::to_string(index.value - (has_no_op ? 0 : 1));
  std::vector<Choice> choices = {
      {phrase("Yes, whoever wins"),
       phrase("A majority has stored it, and none of them votes for a log that lacks it."),
       leads + " > " + entry},
      {phrase("Only with luck"),
       phrase("The timers choose who tries, but the voters check the candidate's log.")},
      {phrase("No, it is gone"), phrase("A committed entry is not just on the old leader's disk."),
       leads + " <= " + entry}};
  asker.shuffle(choices);
  asker.add(Topic::kSurvival, 8,
            phrase("Will the next leader have the entry for “{1}”?", request_name(write)),
            std::move(choices));
}

void ask_about_a_successor(Asker& asker) {
  ask_how_it_takes_over(asker);
  ask_what_survives(asker);
}

void ask_about_members(Asker& asker) {
  constexpr std::size_t kFewestVoters = 3;
  const Passage& passage = asker.passage();
  const raft::ConfState *old = passage.before.view.members(), *now = passage.after.view.members();
  const std::vector<const Headline*> settings = passage.all(News::kSetting);
  if (passage.all(News::kMembers).size() != 1 || settings.size() != 1 ||
      !settings.front()->is<sim::Change>() || old == nullptr || now == nullptr || *old == *now ||
      !old->outgoing.empty() || !now->outgoing.empty() || now->voters.size() < kFewestVoters)
    return;
  const std::size_t voters = now->voters.size(), majority = analysis::majority_of(voters);
  const bool adds_learner = now->voters == old->voters;
  std::string names;
  for (const raft::NodeId id : now->voters) names += (names.empty() ? "" : " ") + node_name(id);
  std::vector<Choice> choices;
  if (majority > 2)
    choices.push_back({phrase("{1} copies", majority - 1),
                       phrase("Half of the voters, or fewer, are no majority.")});
  choices.push_back({phrase("{1} copies", majority),
                     adds_learner
                         ? then(phrase("Only voters count, and there are still {1}.", voters),
                                phrase("So {1} are a majority.", majority))
                         : phrase("That is more than half of the {1} voters.", voters),
                     "voters = {" + names + "}"});
  choices.push_back({phrase("{1} copies", majority + 1),
                     adds_learner ? phrase("A learner gets copies, but they do not count.")
                                  : phrase("A commit needs just a majority, and no more.")});
  asker.add(Topic::kMembers, adds_learner ? 7 : 8,
            then(adds_learner && now->learners.size() > old->learners.size()
                     ? phrase("A learner gets the log, but no vote.")
                     : words::Phrase(),
                 phrase("How many copies on voters will a commit need?")),
            std::move(choices));
}

}  // namespace story
