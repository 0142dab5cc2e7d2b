// The sequels that several kinds of points share.
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/points/finders.h"

namespace story::points {

bool is_served_get(const sim::RequestView* request) {
  return request != nullptr && request->request.operation == sim::Operation::kGet &&
         request->outcome == sim::Outcome::kOk;
}

std::string answer_label(const sim::RequestView& get) {
  return get.output ? shortened(words::value_label(get.request.key, *get.output)) : "";
}

void await_election(Watch& watch, Sighting& sighting) {
  watch.follow([&watch, &sighting] {
    if (watch.wins()) watch.add_sequel(sighting, Sequel::Kind::kElected);
    return watch.wins();
  });
}

void await_return(Watch& watch, Sighting& sighting) {
  watch.follow([&watch, &sighting, leader = watch.memory().leadership] {
    if (watch.memory().leadership.term != leader.term) return true;
    if (watch.memory().absence_of(sighting.point.node).lasts()) return false;
    const sim::NodeView& node = watch.node(sighting.point.node);
    if (node.leader != leader.node || node.term != leader.term) return false;
    watch.add_sequel(sighting, Sequel::Kind::kReturned);
    return true;
  });
}

void await_read_back(Watch& watch, Sighting& sighting) {
  const LoggedWrite* last = watch.memory().last_write_of(sighting.point.key);
  watch.follow([&watch, &sighting, last] {
    const sim::RequestView* get = watch.answered();
    if (watch.memory().last_write_of(sighting.point.key) != last) return true;
    if (!is_served_get(get) || get->request.key != sighting.point.key ||
        get->call_event < sighting.point.begins.events)
      return false;
    // Only the answer of a store that is up to date proves anything.
    const sim::NodeView& reader = watch.node(get->answered);
    if (reader.term < watch.memory().leadership.term ||
        (last != nullptr && reader.applied < last->id.index))
      return false;
    watch.add_sequel(sighting, Sequel::Kind::kReadBack, answer_label(*get));
    return true;
  });
}

void await_answer(Watch& watch, Sighting& sighting) {
  if (watch.request(sighting.point.request).returned) return;
  watch.follow([&watch, &sighting] {
    const sim::RequestView* request = watch.answered();
    if (request == nullptr || request->id != sighting.point.request) return false;
    if (request->answered != raft::kNoNode) watch.add_sequel(sighting, Sequel::Kind::kAnswered);
    return true;
  });
}

}  // namespace story::points
