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
  const auto orders = passage.all(
      [](const Decided& one) { return one.rule == decisions::AnyRule(raft::Rule::kTimeoutNow); });
  const auto order = passage.earlier(
      [](const Decided& one) { return one.rank() >= decisions::Rank::kStep && !is_loss(one); });
  if (orders.empty() || !order || order->peer != orders.front()->who.node) return;
  const sim::NodeView& heir = *passage.before.view.node(order->peer);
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
  const std::vector<const Decided*> wins = passage.all(decisions::is_victory);
  const sim::RequestView* write = newest_write(passage.before);
  const auto& nodes = passage.after.view.nodes;
  const auto errs = [](const sim::NodeView& node) { return !node.mistakes.empty(); };
  if (wins.size() != 1 || !was_won_by_timer(passage, *wins.front()) || write == nullptr ||
      passage.before.view.leader != raft::kNoNode ||
      std::any_of(nodes.begin(), nodes.end(), errs) || !passage.played.breaches.empty())
    return;
  // An earlier step has told the rule.
  if (passage.earlier(is_refusal_of_log)) return;
  const auto append = passage.earlier([&](const Decided& one) {
    return is_append(one) && one.request == write->id && one.entries.back() != nullptr &&
           passage.before.is_committed(*one.entries.back());
  });
  if (append)
    ask_if_the_winner_has(asker, wins.front()->who.node, append->entries.back()->index, *write);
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
  const std::vector<const Decided*> deeds = passage.deeds();
  const auto changes_members = [](const Decided& one) {
    return has_written(one, decisions::ValueKind::kMembers);
  };
  if (deeds.size() > 1 || (!deeds.empty() && command_of<sim::Change>(*deeds.front()) == nullptr) ||
      !passage.has(changes_members) || old == nullptr || now == nullptr || *old == *now ||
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
