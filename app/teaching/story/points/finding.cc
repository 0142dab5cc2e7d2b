#include "app/teaching/story/points/finding.h"

#include <algorithm>
#include <utility>

#include "app/checking/experiment/replay.h"
#include "app/teaching/story/points/order.h"
#include "app/teaching/story/points/own_point.h"
#include "app/teaching/story/points/watch.h"

namespace story {
namespace {

auto own_among(const std::vector<Point>& points) {
  return std::find_if(points.begin(), points.end(),
                      [](const Point& one) { return one.kind == PointKind::kOwn; });
}

using experiment::Replay;
using experiment::Seen;

// Watches each replay for points. Without a wanted point, it lets the replay run to its end.
class PointOutcome : public experiment::Outcome {
 public:
  PointOutcome() = default;
  PointOutcome(std::vector<Point> wanted, Likeness likeness, std::vector<Point>* found)
      : wanted_(std::move(wanted)), likeness_(likeness), found_(found) {}

  bool reads_decisions() const override { return own_among(wanted_) != wanted_.end(); }
  void begin(const Replay&) override {
    own_.reset();
    const auto own = own_among(wanted_);
    if (own != wanted_.end()) own_.emplace(*own, likeness_);
    watch_ = std::make_unique<points::Watch>();
    met_.assign(wanted_.size(), nullptr);
  }
  void on_fact(const sim::Fact& fact) override { watch_->on_fact(fact); }
  Seen look(Replay& replay) override {
    watch_->look(replay.session());
    return has_wanted(replay) ? Seen::kYes : Seen::kNotYet;
  }
  bool holds_at_end(Replay& replay) override {
    watch_->finish();
    return has_wanted(replay);
  }

  const points::Watch& watch() const { return *watch_; }

 private:
  bool has_wanted(Replay& replay) {
    for (std::size_t i = 0; own_ && i < wanted_.size(); ++i) {
      if (wanted_[i].kind == PointKind::kOwn) met_[i] = own_->look(replay);
    }
    for (const Point* news : watch_->news()) {
      for (std::size_t i = 0; i < wanted_.size(); ++i) {
        // The original run may have the same point earlier, by a slip.
        const bool is_early = replay.is_original() && watch_->now().events < wanted_[i].ends.events;
        if (met_[i] == nullptr && !is_early && is_same_point(wanted_[i], *news, likeness_))
          met_[i] = news;
      }
    }
    if (wanted_.empty() || std::count(met_.begin(), met_.end(), nullptr) > 0) return false;
    if (likeness_ == Likeness::kSameNodes && !replay.is_original() && !keeps_order()) return false;
    if (found_ == nullptr) return true;
    found_->clear();
    for (const Point* one : met_) found_->push_back(*one);
    return true;
  }

  // A problem that was seen before its cure began must stay before it.
  bool keeps_order() const {
    for (std::size_t i = 0; i < wanted_.size(); ++i) {
      for (std::size_t later = 0; later < wanted_.size(); ++later) {
        if (wanted_[i].seen.events < wanted_[later].begins.events &&
            met_[i]->seen.events >= met_[later]->begins.events)
          return false;
      }
    }
    return true;
  }

  std::vector<Point> wanted_;
  Likeness likeness_ = Likeness::kSameNodes;
  std::vector<Point>* found_ = nullptr;
  std::vector<const Point*> met_;  // for each wanted point; null until this replay has it
  std::optional<OwnWatch> own_;
  std::unique_ptr<points::Watch> watch_ = std::make_unique<points::Watch>();
};

}  // namespace

struct PointScan::State {
  Result<experiment::Script> script;
  sim::Position end{};
  PointOutcome outcome{};
  std::unique_ptr<Replay> replay{};
  bool done = false;
};

PointScan::PointScan(const session::Recording& recording, const sim::Position& end)
    : state_(new State{experiment::script_of(recording, end), end}) {}

PointScan::~PointScan() = default;

Result<bool> PointScan::go_on(const std::function<bool()>& more) {
  State& state = *state_;
  if (!state.script) return state.script.error();
  if (!state.replay) {
    RAFT_TRY_ASSIGN(state.replay, Replay::start(*state.script, state.outcome));
  }
  state.done = state.replay->go_on(more);
  return state.done;
}

std::uint64_t PointScan::permille() const {
  if (state_->done) return 1000;
  return state_->replay
             ? 1000 * state_->replay->session().position().events / (state_->end.events + 1)
             : 0;
}

FoundPoints PointScan::points() const { return points::in_order(state_->outcome.watch()); }

Result<FoundPoints> find_points(const session::Recording& recording, const sim::Position& end) {
  PointScan scan(recording, end);
  RAFT_TRY(scan.go_on());
  return scan.points();
}

std::unique_ptr<experiment::Outcome> same_points(std::vector<Point> wanted, Likeness likeness,
                                                 std::vector<Point>* found) {
  return std::make_unique<PointOutcome>(std::move(wanted), likeness, found);
}

const Point& last_to_end(const std::vector<Point>& points) {
  return *std::max_element(points.begin(), points.end(), [](const Point& a, const Point& b) {
    return a.ends.events < b.ends.events;
  });
}

}  // namespace story
