#include "tests/claims/tried_run.h"

#include <stdexcept>

namespace claims {
namespace {

template <class Key, class Try>
bool tried_once(std::map<Key, bool>& known, Key key, Try attempt, const sim::Cluster& cluster) {
  if (!known.contains(key)) known.emplace(key, attempt(cluster, key));
  return known.at(key);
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
  return is_cured_by([mistake](Event, sim::Command& command) {
    const auto* set = std::get_if<sim::SetMistake>(&command);
    return set == nullptr || set->mistake != mistake;
  });
}

bool TriedRun::violation_needs_a_lost_disk() const {
  return is_cured_by([](Event, sim::Command& command) {
    auto* crash = std::get_if<sim::Crash>(&command);
    if (crash != nullptr && crash->lose == sim::Lose::kDisk) crash->lose = sim::Lose::kUnsynced;
    return true;
  });
}

}  // namespace claims
