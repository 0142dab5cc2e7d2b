// Finds the points at which something goes wrong: violations, wrong answers and halts.
#include <utility>
#include <variant>

#include "app/simulation/analysis/nodes.h"
#include "app/simulation/checks/history_watch.h"
#include "app/teaching/story/points/finders.h"

namespace story::points {
namespace {

using check::Property;

Sighting& add_failure(Watch& watch, Point point, Intention intention = Intention::kStaged) {
  point.mistakes = watch.memory().mistakes;
  point.lost_disk = !watch.memory().lost_disks.empty();
  return watch.add(std::move(point), intention);
}

class ViolationFinder {
 public:
  explicit ViolationFinder(Watch& watch)
      : watch_(watch), history_(watch.session().held_at_boot()) {}

  bool operator()() {
    if (std::holds_alternative<sim::Ending>(watch_.fact().detail)) judge_answers();
    const std::vector<check::Violation>& all = watch_.session().violations();
    if (std::exchange(judged_, all.size()) == all.size()) return is_sound_;
    for (const check::Violation& violation : all) {
      // A broken cluster violates a property again and again.
      if (violation.property != Property::kLinearizability && is_first(violation.property))
        add_violation(violation);
    }
    return is_sound_;
  }

 private:
  bool is_first(Property property) {
    return watch_.is_first(PointKind::kViolation, static_cast<std::uint64_t>(property));
  }

  void add_violation(const check::Violation& violation) {
    const RunMemory& memory = watch_.memory();
    const Property property = violation.property;
    // One violation leads to others. Two leaders of one term show more than the vote before them.
    const bool is_new =
        is_sound_ || memory.last_command > last_violation_ || property == Property::kElectionSafety;
    Sighting& found = add_failure(watch_,
                                  {.kind = PointKind::kViolation,
                                   .nodes = violation.nodes,
                                   .property = property,
                                   .begins = watch_.now(),
                                   .term = watch_.fact().term,
                                   .report = violation.text},
                                  is_new ? Intention::kStaged : Intention::kAside);
    if (property == Property::kLiveness) return;
    if (property == Property::kLeaderCompleteness &&
        analysis::lists(violation.nodes, watch_.view().leader)) {
      found.point.winner = watch_.view().leader;
      found.is_about(memory.first_missed_by(watch_.view(), found.point.winner));
    }
    last_violation_ = violation.event;
    is_sound_ = false;
  }

  void judge_answers() {
    history_.follow(watch_.view().requests, watch_.now().events, check::kLinearizabilitySteps);
    const std::vector<check::Unexplained>& all = history_.unexplained();
    for (; answers_ < all.size(); ++answers_) {
      if (all[answers_].holds_at(history_.upto())) add_wrong_answer(all[answers_]);
    }
  }

  void add_wrong_answer(const check::Unexplained& answer) {
    const RunMemory& memory = watch_.memory();
    const sim::RequestView& request = watch_.request(answer.request);
    const bool by_user = request.client < sim::kFirstWorkloadClient;
    if (!is_first(Property::kLinearizability) && !by_user) return;
    Sighting& wrong = add_failure(watch_, {.kind = PointKind::kViolation,
                                           .property = Property::kLinearizability,
                                           .begins = call_of(request),
                                           .request = request.id});
    Point& point = wrong.point;
    // A local read may be wrong by itself. A mistake has then only changed the timing.
    if (sim::is_read(request.request.operation) && request.request.read == sim::ReadMode::kLocal) {
      point.mistakes = {};
      point.lost_disk = false;
    }
    // A workload draws other requests in each replay, so its answers are all alike.
    if (!by_user) return;
    point.key = answer.key;
    if (is_served_get(&request) || request.request.operation == sim::Operation::kAppend)
      point.read = answer_label(request);
    if (answer.newer == 0 || !is_served_get(&request)) return;
    const Absence& absence = memory.absence_since(request.answered, point.begins);
    point.kind = PointKind::kStaleRead;
    point.node = request.answered;
    point.nodes = absence.island;
    point.fault = absence.fault;
    point.local_read = request.request.read == sim::ReadMode::kLocal;
    wrong.is_about(memory.first_commit_of(answer.newer)).rests_on(absence);
  }

  Watch& watch_;
  check::HistoryWatch history_;
  std::size_t judged_ = 0, answers_ = 0;
  std::uint64_t last_violation_ = 0;  // its event
  bool is_sound_ = true;
};

}  // namespace

std::function<bool()> violation_finder(Watch& watch) { return ViolationFinder(watch); }

void find_halt(Watch& watch) {
  const sim::Fact& fact = watch.fact();
  if (fact.kind != sim::FactKind::kHalt) return;
  Sighting& halt = add_failure(watch, {.kind = PointKind::kHalt,
                                       .node = fact.node,
                                       .begins = watch.now(),
                                       .reason = watch.node(fact.node).reason});
  halt.point.lost_disk = watch.memory().lost_disks.contains(fact.node);
  if (std::holds_alternative<sim::DiskFault>(fact.detail)) halt.point.fault = PointFault::kDisk;
}

}  // namespace story::points
