#include "app/front_ends/window/features/watch/experimenting.h"

#include <functional>
#include <utility>

#include "app/checking/experiment/same_course.h"
#include "app/explaining/why/needs.h"
#include "app/front_ends/window/state/playback.h"
#include "app/support/words/tr.h"

namespace ui {

Experimenting::Experimenting(session::Session& session, const Playback& playback, Wait wait)
    : session_(session), playback_(playback), wait_(std::move(wait)) {}

Experimenting::~Experimenting() = default;

Experimenting::Past Experimenting::shown_past() const {
  const session::Branch& branch = session_.branch(session_.active_branch());
  return {playback_.runs(), branch.name, branch.fork ? branch.fork->at : sim::Position{}};
}

void Experimenting::forget_other_past() {
  Past now = shown_past();
  if (now == past_) return;
  past_ = std::move(now);
  needs_search_.reset();
  mistakes_search_.reset();
  found_.reset();
  acting_.reset();
}

void Experimenting::find_needs(const check::Violation& violation) {
  forget_other_past();
  violation_ = violation;
  found_.reset();
  const auto patience = [this] {
    return std::chrono::steady_clock::now() < slice_began_ + std::chrono::seconds(1) ||
           wait_({words::tr("Searching for a run"), words::tr("Press Esc to cancel"), "",
                  needs_search_->finding().permille});
  };
  needs_search_ = why::search_for_needs(session_, violation, {.patience = patience});
}

void Experimenting::cancel() {
  if (!needs_search_) return;
  needs_search_->stop();
  keep_finding();
}

// This also ends the search's processes of an own core.
void Experimenting::keep_finding() {
  found_ = std::make_unique<experiment::Finding>(needs_search_->finding());
  needs_search_.reset();
}

const experiment::Finding* Experimenting::needs_of(const check::Violation& violation) const {
  if (violation.event != violation_.event || violation.property != violation_.property ||
      past_ != shown_past())
    return nullptr;
  return needs_search_ ? &needs_search_->finding() : found_.get();
}

const check::Violation* Experimenting::searched() const {
  return needs_of(violation_) != nullptr ? &violation_ : nullptr;
}

std::optional<raft::MistakeSet> Experimenting::acting_mistakes() const {
  if (past_ != shown_past() || session_.position().events > tested_events_) return std::nullopt;
  return acting_;
}

void Experimenting::work() {
  forget_other_past();
  if (!busy()) return;
  slice_began_ = std::chrono::steady_clock::now();
  const std::function<bool()> more = frame_share();
  if (needs_search_ && needs_search_->go_on(more)) keep_finding();
  if (!mistakes_search_ && std::exchange(tests_mistakes_, false)) {
    mistakes_search_ =
        experiment::search_for_acting_mistakes(session_.recording(), session_.position());
    acting_.reset();
    tested_events_ = session_.position().events;
  }
  if (!mistakes_search_ || !mistakes_search_->go_on(more)) return;
  acting_ = experiment::acting_mistakes(mistakes_search_->finding());
  mistakes_search_.reset();
}

bool Experimenting::busy() const { return needs_search_ || mistakes_search_ || tests_mistakes_; }

}  // namespace ui
