#include "app/simulation/session/difference.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "app/simulation/session/position_text.h"
#include "app/simulation/session/state_json.h"
#include "app/simulation/session/walk.h"

namespace session {
namespace {

using Json = nlohmann::json;

// The number of events between two comparisons. After a mismatch, we go back and compare the runs
// event by event.
constexpr std::uint64_t kStride = 256;

// One of the two runs.
struct Run {
  Status boot(const Recording& recording, std::size_t branch) {
    log.edit() = recording;
    log.edit().active = branch;
    line = Line(log.get(), branch);
    RAFT_TRY_ASSIGN(sim::Cluster cluster,
                    sim::Cluster::boot(recording.config, recording.disk_images));
    start(std::make_unique<World>(std::move(cluster)));
    return ok();
  }
  void start(std::unique_ptr<World> world) { walk.emplace(log, line, std::move(world)); }
  // Runs until this many events are done. Fails if the run differs from the recording.
  Status go_to(std::uint64_t events) {
    while (walk->position().events < events && !walk->at_tip()) {
      if (walk->step()) continue;
      const std::string& how = walk->difference();
      return Error{Code::kCorruption, how.empty() ? "the recorded run goes on longer" : how};
    }
    return ok();
  }
  // Returns the full state after this many events. state_json() needs a Session, so this replays
  // the run from the start.
  Result<Json> state(std::uint64_t events) const {
    RAFT_TRY_ASSIGN(Session session, Session::replay(log.get(), AtEvent{events}));
    Json state = Json::parse(state_json(session, {}));
    for (const char* other : {"digest", "branch"}) state.erase(other);
    for (Json& message : state["network"]["in_flight"]) message.erase("wire");
    return state;
  }

  RecordLog log;
  Line line;
  std::optional<Walk> walk;
};

bool same(const Run& a, const Run& b) {
  return a.walk->position() == b.walk->position() &&
         a.walk->cluster().digest() == b.walk->cluster().digest();
}

// Compares the configurations except for the options that do not affect the run.
bool same_rules(sim::ClusterConfig a, const sim::ClusterConfig& b) {
  a.wire = b.wire;
  a.check_invariants = b.check_invariants;
  return a == b;
}

// Names the first field that differs, or "digest" if no printed field does. It prefers fields of
// nodes, because a difference in the network is usually only a consequence.
Result<Difference> name_field(const Run& a, const Run& b) {
  const sim::Position first = std::min(a.walk->position(), b.walk->position(), is_before);
  RAFT_TRY_ASSIGN(const Json one, a.state(a.walk->position().events));
  RAFT_TRY_ASSIGN(const Json other, b.state(b.walk->position().events));
  const Json patch = Json::diff(one, other);
  if (patch.empty()) {
    return Difference{false, first, "digest", a.walk->cluster().digest().text(),
                      b.walk->cluster().digest().text()};
  }
  std::string path = patch.front().at("path").get<std::string>();
  for (const Json& change : patch) {
    const std::string at = change.at("path").get<std::string>();
    if (!at.starts_with("/nodes/")) continue;
    path = at;
    break;
  }
  const auto text = [&path](const Json& state) {
    const Json::json_pointer pointer(path);
    return state.contains(pointer) ? state.at(pointer).dump() : std::string("nothing");
  };
  return Difference{false, first, path.substr(1), text(one), text(other)};
}

}  // namespace

Result<Difference> first_difference(const Recording& a, std::size_t branch_a, const Recording& b,
                                    std::size_t branch_b, const Progress& progress) {
  Run one, two;
  RAFT_TRY(one.boot(a, branch_a));
  RAFT_TRY(two.boot(b, branch_b));
  if (!same_rules(a.config, b.config) || !same(one, two)) return name_field(one, two);
  const std::uint64_t common = std::min(one.line.end().events, two.line.end().events);
  std::uint64_t done = 0;
  std::unique_ptr<World> before_a = one.walk->world().clone();
  std::unique_ptr<World> before_b = two.walk->world().clone();
  std::uint64_t stride = kStride;
  while (done < common) {
    const std::uint64_t to = std::min(common, done + stride);
    RAFT_TRY(one.go_to(to));
    RAFT_TRY(two.go_to(to));
    if (same(one, two)) {
      done = to;
      if (stride > 1) {
        before_a = one.walk->world().clone();
        before_b = two.walk->world().clone();
      }
      if (progress && !progress(done * 1000 / std::max<std::uint64_t>(common, 1))) {
        return Error{Code::kUnavailable, "the comparison was cancelled"};
      }
      continue;
    }
    if (stride == 1) return name_field(one, two);
    stride = 1;
    one.start(std::move(before_a));
    two.start(std::move(before_b));
  }
  const sim::Position end = std::min(one.line.end(), two.line.end(), is_before);
  if (one.line.end() == two.line.end()) return Difference{true, end, "", "", ""};
  return Difference{false, end, "end", position_text(one.line.end()),
                    position_text(two.line.end())};
}

}  // namespace session
