#include "tests/claims/tried_run.h"

#include <algorithm>
#include <stdexcept>
#include <tuple>

namespace claims {
namespace {

template <class Key, class Try>
bool tried_once(std::map<Key, bool>& known, Key key, Try attempt, const sim::Cluster& cluster) {
  if (!known.contains(key)) known.emplace(key, attempt(cluster, key));
  return known.at(key);
}

trial::Edit switching_off(raft::Mistake mistake) {
  return [mistake](Event, sim::Command& command) {
    auto* set = std::get_if<sim::SetMistake>(&command);
    if (set != nullptr && set->mistake == mistake) set->on = false;
    return true;
  };
}

}  // namespace

TriedRun::Moment& TriedRun::moment(Event at) const {
  if (const auto known = moments_.find(at); known != moments_.end()) return known->second;
  if (!session_) {
    session_ = *session::Session::replay(recording_, session::AtEvent{0});
    session_->keep_no_facts();
  }
  if (!session_->seek(session::AtEvent{at})) throw std::out_of_range("there is no such event");
  return moments_.emplace(at, Moment{session_->cluster().clone()}).first->second;
}

bool TriedRun::gets_through(NodeId from, NodeId to, Event at) const {
  // Only a command changes a link.
  Event changed = 0;
  for (const session::RecordedCommand& command : commands()) {
    if (command.at.events < at) changed = command.at.events + 1;
  }
  Moment& then = moment(changed);
  if (then.carries.empty()) {
    for (const sim::LinkView& link : then.cluster.view().links)
      then.carries[{link.from.node, link.to.node}] = trial::carries(link);
  }
  return from == to || then.carries.at({from, to});
}

bool TriedRun::can_talk(NodeId one, NodeId other, Event at) const {
  const auto runs = [&](NodeId id) { return lists(nodes(at), id) && node(id, at).runs(); };
  return runs(one) && runs(other) && gets_through(one, other, at) && gets_through(other, one, at);
}

bool TriedRun::can_commit(NodeId leader, Event at) const {
  const auto attempt = [](const sim::Cluster& now, NodeId id) { return trial::commits(now, id); };
  return tried_once(moment(at).commits, leader, attempt, cluster(at));
}

bool TriedRun::can_win(NodeId node, Event at) const {
  return tried_once(moment(at).wins, node, trial::can_win, cluster(at));
}

bool TriedRun::is_lost(EntryName entry, Event at) const {
  return !commit(entry, at) && tried_once(moment(at).lost, entry, trial::is_lost, cluster(at));
}

bool TriedRun::can_elect(Event at) const {
  Moment& then = moment(at);
  if (!then.elects) then.elects = trial::elects(then.cluster);
  return *then.elects;
}

bool TriedRun::is_cured_by(const trial::Edit& edit) const {
  if (violations().empty()) return false;
  const check::Violation& first = violations().front();
  const session::Session again = trial::replay_edited(recording_, edit);
  // Later commands may violate the same property for a reason of their own.
  for (const check::Violation& one : again.violations()) {
    if (one.property == first.property && one.at <= first.at + sim::ticks(3)) return false;
  }
  return true;
}

bool TriedRun::violation_needs(raft::Mistake mistake) const {
  return is_cured_by(switching_off(mistake));
}

bool TriedRun::differs_without(raft::Mistake mistake, Event by) const {
  std::unique_ptr<TriedRun>& other = corrected_[mistake];
  if (!other)
    other = std::make_unique<TriedRun>(
        trial::replay_edited(recording_, switching_off(mistake)).recording());
  const auto gist = [](const Fact& fact) {
    return std::tie(fact.kind, fact.event, fact.at, fact.node, fact.term, fact.vote, fact.commit,
                    fact.last, fact.core.kind, fact.core.reason, fact.core.index);
  };
  const auto [mine, theirs] = std::ranges::mismatch(facts(), other->facts(), {}, gist, gist);
  if ((mine != facts().end() && mine->event <= by) ||
      (theirs != other->facts().end() && theirs->event <= by) || other->end() < by)
    return true;
  const auto memory = [](const sim::NodeView& one) {
    return std::tie(one.timer, *one.rows, one.progress);
  };
  return !std::ranges::equal(cluster(by).nodes_view().nodes, other->cluster(by).nodes_view().nodes,
                             {}, memory, memory);
}

bool TriedRun::violation_needs_a_lost_disk() const {
  return is_cured_by([](Event, sim::Command& command) {
    auto* crash = std::get_if<sim::Crash>(&command);
    if (crash != nullptr && crash->lose == sim::Lose::kDisk) crash->lose = sim::Lose::kUnsynced;
    return true;
  });
}

}  // namespace claims
