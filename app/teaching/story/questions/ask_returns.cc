// The questions about a node that returns: what it is, how it catches up, and what the leader does.

#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;
using words::Phrase;

bool is_heal(const Decided& decided) {
  return decided.command != nullptr && sim::is_one_of<sim::Heal, sim::Mend>(*decided.command);
}

void ask_about_a_restart(Asker& asker) {
  const Passage& passage = asker.passage();
  const std::vector<const Decided*> all = passage.deeds();
  const auto* restart = all.size() == 1 ? command_of<sim::Restart>(*all.front()) : nullptr;
  if (restart == nullptr || passage.has(decisions::is_candidacy)) return;
  const raft::NodeId id = restart->node;
  // The step about an earlier restart would give the answer away.
  const auto last = passage.earlier([id](const Decided& one) {
    return one.rule == decisions::AnyRule(kv::Rule::kStarts) ||
           (one.rule == decisions::AnyRule(decisions::WorldRule::kCrashes) && one.who.node == id);
  });
  if (!last || last->who.node != id || last->seen.role != raft::Role::kLeader) return;
  const std::string role = "role " + node_name(id) + " = ";
  std::vector<Choice> choices = {
      {phrase("As a follower"),
       phrase("Term, vote and log are on the disk. The role is not, so each node starts as a "
              "follower."),
       role + "follower"},
      {phrase("As a candidate"),
       phrase("A node starts an election only when its timer has run out."), role + "candidate"},
      {phrase("As a leader"),
       phrase("A node does not store its role. To lead again, it must win an election."),
       role + "leader"}};
  asker.shuffle(choices);
  asker.add(Topic::kRestart, 6, phrase("{1} was the leader. In which role does it restart?", id),
            std::move(choices), all.front());
}

std::uint64_t snapshots_to(const Moment& moment, raft::NodeId node) {
  std::uint64_t count = 0;
  for (const auto& link : moment.view.snapshots) count += link.to == node ? link.count : 0;
  return count;
}

void ask_how_it_catches_up(Asker& asker) {
  const Passage& passage = asker.passage();
  std::vector<const Decided*> news = passage.all([](const Decided& one) {
    return one.rule == decisions::AnyRule(decisions::WorldRule::kSendsSnapshot);
  });
  const bool by_snapshot = !news.empty();
  if (!by_snapshot)
    news = passage.all(
        [&](const Decided& one) { return is_append(one) && is_turn(passage.played, one); });
  if (news.empty() || passage.has(decisions::is_removal)) return;
  const sim::NodeView* leader = passage.before.view.node(passage.before.view.leader);
  const sim::NodeView* node =
      passage.before.view.node(by_snapshot ? news.front()->peer : news.front()->who.node);
  // Without a compacted log, there is nothing to think about.
  if (leader == nullptr || node == nullptr || leader->first.value <= 1 ||
      node->last >= leader->last || by_snapshot != (node->last.value + 1 < leader->first.value))
    return;
  const std::uint64_t earlier = snapshots_to(passage.before, node->id);
  if (by_snapshot != (snapshots_to(passage.after, node->id) > earlier)) return;
  const std::string name = node_name(node->id);
  const std::string grows = "last " + name + " > " + std::to_string(node->last.value);
  const std::string sent = "snapshots *->" + name + " > " + std::to_string(earlier);
  const Phrase logs = phrase("{1} needs entry {2} next, and the log of {3} begins at entry {4}.",
                             node->id, node->last.value + 1, leader->id, leader->first);
  std::vector<Choice> choices = {
      {phrase("It gets the missing entries"),
       by_snapshot ? phrase("The leader cannot send entries that it has compacted.") : logs,
       grows + " and not " + sent},
      {phrase("It gets a snapshot"),
       by_snapshot
           ? logs
           : phrase("A leader sends a snapshot only if it has compacted an entry that is needed."),
       sent},
      {phrase("It cannot catch up"),
       phrase("Compaction loses nothing: the store holds the result of the dropped entries."),
       "not " + grows + " and not " + sent}};
  asker.shuffle(choices);
  asker.add(Topic::kSnapshot, by_snapshot ? 12 : 7, phrase("How does {1} catch up?", node->id),
            std::move(choices));
}

void ask_if_the_leader_stays(Asker& asker, const sim::NodeView& leader,
                             const sim::NodeView& other) {
  const std::string stays = "leader " + node_name(leader.id) + " and term " + node_name(leader.id) +
                            " = " + std::to_string(leader.term.value);
  const bool higher = other.term > leader.term;
  // A node that is ahead may raise its term again before the answer is shown.
  const Phrase terms = higher ? phrase("{1} had a higher term than {2}.", other.id, leader.id)
                              : phrase("{1} was in term {2}, and {3} in term {4}.", other.id,
                                       other.term, leader.id, leader.term);
  const Phrase keeps =
      other.role == sim::RoleName::kLeader
          ? phrase(
                "Two leaders last only as long as the older one hears nothing of the newer term.")
          : phrase("Even a leader with a majority gives way to a higher term.");
  std::vector<Choice> choices = {
      {phrase("It stays leader"),
       higher ? keeps : then(terms, phrase("Only a higher term would end its leadership.")), stays},
      {phrase("It steps down"),
       higher ? then(terms, phrase("A leader that sees a higher term becomes a follower."))
              : phrase("A pre-vote raises no term, so it cannot depose a leader."),
       "not (" + stays + ")"}};
  asker.add(Topic::kReturn, other.role == sim::RoleName::kLeader ? 6 : 9,
            phrase("{1} and {2} can talk again. What does {1} do?", leader.id, other.id),
            std::move(choices),
            asker.passage().has(is_heal) ? asker.passage().all(is_heal).front() : nullptr);
}

void ask_about_a_reunion(Asker& asker) {
  const Passage& passage = asker.passage();
  const Moment &before = passage.before, &after = passage.after;
  if ((!passage.has(is_heal) && !passage.earlier(is_heal)) || passage.has(decisions::is_victory))
    return;
  for (const Decided* down : passage.all(decisions::is_resignation)) {
    const sim::NodeView *leader = before.view.node(down->who.node),
                        *other = before.view.node(down->peer);
    if (down->rule == decisions::AnyRule(raft::Rule::kHigherTerm) && leader != nullptr &&
        other != nullptr && other->term > leader->term &&
        analysis::can_talk(after.view, leader->id, other->id))
      return ask_if_the_leader_stays(asker, *leader, *other);
  }
  const sim::NodeView* leader = before.view.node(before.view.leader);
  if (leader == nullptr || after.view.leader != leader->id || after.view.term != leader->term)
    return;
  for (const sim::NodeView& other : before.view.nodes) {
    if (other.role == sim::RoleName::kPreCandidate &&
        !analysis::can_talk(before.view, leader->id, other.id) &&
        analysis::can_talk(after.view, leader->id, other.id) &&
        after.view.node(other.id)->leader == leader->id)
      return ask_if_the_leader_stays(asker, *leader, other);
  }
}

}  // namespace

void ask_about_a_return(Asker& asker) {
  ask_about_a_restart(asker);
  ask_how_it_catches_up(asker);
  ask_about_a_reunion(asker);
}

}  // namespace story
