#include "app/explaining/step/findings.h"

#include <algorithm>

#include "app/simulation/analysis/nodes.h"

namespace step {

EventDifferences differences_at(const std::vector<check::Difference>& all, std::uint64_t event) {
  EventDifferences out;
  std::vector<EqualDifferences> groups;  // of one event
  for (const check::Difference& one : all) {
    if (!groups.empty() && groups.front().first->at.events != one.at.events) groups.clear();
    const auto same =
        std::find_if(groups.begin(), groups.end(), [&](const EqualDifferences& group) {
          const check::Difference& first = *group.first;
          return first.name == one.name && first.node == one.node &&
                 first.suspicion == one.suspicion;
        });
    if (same == groups.end()) {
      groups.push_back({&one, ++out.in_run});
    } else if (one.peer != raft::kNoNode && one.peer != same->first->peer &&
               !analysis::lists(same->other_peers, one.peer)) {
      same->other_peers.push_back(one.peer);
    }
    if (one.at.events == event) out.here = groups;
  }
  return out;
}

Blame blame_of_latest(const session::Session& session, const std::vector<check::Difference>& all) {
  const std::uint64_t event = session.position().events;
  for (const check::Difference& one : all) {
    if (one.at.events != event) continue;
    if (one.cite == "§5.1") return Blame::kTerm;
    const bool sets = one.value && (one.value->name == "match" || one.value->name == "next");
    return sets ? Blame::kProgress : Blame::kDecision;
  }
  for (const check::Violation& one : session.violations()) {
    if (one.event != event) continue;
    return one.property == check::Property::kDurableBeforeAck ? Blame::kStorage : Blame::kDecision;
  }
  // The recording of a failed check has a title, and its verdict as a caption at the deciding
  // event. A caption in a story counts, too, which only changes the order of the functions.
  for (const session::Mark& mark : session.marks()) {
    if (mark.kind == session::MarkKind::kNote && mark.at.events == event &&
        !session.recording().title.empty())
      return Blame::kDecision;
  }
  return Blame::kNone;
}

}  // namespace step
