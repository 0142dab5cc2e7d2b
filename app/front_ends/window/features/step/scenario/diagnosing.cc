#include "app/front_ends/window/features/step/scenario/diagnosing.h"

#include <cmath>
#include <limits>
#include <utility>

#include "app/explaining/script/inquiry.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

bool has_run_to_a_verdict(const script::Outcome* outcome) {
  return outcome != nullptr && outcome->run.verdict && outcome->run.verdict->began;
}

}  // namespace

Diagnosing::Diagnosing(const session::Session& session, const UiState& state,
                       const Scripting& scripting, Wait wait)
    : session_(session), state_(state), scripting_(scripting), wait_(std::move(wait)) {}

Diagnosing::~Diagnosing() = default;

bool Diagnosing::may_work() const {
  const Scripting::Progress progress = scripting_.progress();
  return state_.shown.has(Show::kStep) && progress != Scripting::Progress::kTyping &&
         progress != Scripting::Progress::kRunning;
}

bool Diagnosing::needs_inquiry() const {
  const script::Outcome* shown = scripting_.outcome();
  return explanation() == nullptr && has_run_to_a_verdict(shown) &&
         shown->run.verdict->exit != session::Exit::kOk;
}

// While time passes, the text of a scenario that passes keeps growing.
bool Diagnosing::needs_trials() const {
  return trials() == nullptr && has_run_to_a_verdict(scripting_.own_outcome()) && !state_.playing &&
         !scripting_.trial() && scripting_.progress() == Scripting::Progress::kCurrent;
}

bool Diagnosing::has_time_for(Only which) const {
  return trials() != nullptr && !trials_->done(which) && !waits_for_click(which) &&
         scripting_.progress() == Scripting::Progress::kCurrent;
}

bool Diagnosing::busy() const {
  return may_work() && (needs_inquiry() || is_explaining() || needs_trials() ||
                        has_time_for(Only::kLines) || has_time_for(Only::kSeeds));
}

void Diagnosing::begin_trials() {
  const auto patience = [this] {
    if (std::chrono::steady_clock::now() < slice_began_ + std::chrono::seconds(1) ||
        wait_({words::tr("Playing the run again …"), words::tr("Press Esc to cancel"), "", {}}))
      return true;
    line_seconds_ = seed_seconds_ = 0;
    return false;
  };
  const script::Outcome& own = *scripting_.own_outcome();
  const sim::ClusterConfig& config = session_.cluster().config();
  trials_ = std::make_unique<script::Trials>(own.text, own.options, own.run, session_.recording(),
                                             patience);
  line_seconds_ = seed_seconds_ = config.program ? 0 : allowance_;
}

void Diagnosing::work() {
  if (std::exchange(outcomes_, scripting_.outcomes()) != scripting_.outcomes()) inquiry_.reset();
  if (std::exchange(own_outcomes_, scripting_.own_outcomes()) != scripting_.own_outcomes())
    trials_.reset();
  if (!busy()) return;
  const std::function<bool()> more = frame_share();
  if (needs_inquiry()) {
    inquiry_ = std::make_unique<script::Inquiry>(session_.recording(), scripting_.outcome()->run);
    shown_ = std::make_unique<script::Explanation>();
    explained_ = false;
  }
  if (needs_trials()) begin_trials();
  if (is_explaining()) {
    explained_ = inquiry_->work(more);
    *shown_ = inquiry_->explanation();
    return share_results();
  }
  share_results();
  const Only which = has_time_for(Only::kLines) ? Only::kLines : Only::kSeeds;
  if (!has_time_for(which)) return;
  slice_began_ = std::chrono::steady_clock::now();
  trials_->work(more, which);
  (which == Only::kLines ? line_seconds_ : seed_seconds_) -=
      std::chrono::duration<double>(std::chrono::steady_clock::now() - slice_began_).count();
  share_results();
}

// During a trial, the explanation is about another run than the trials.
void Diagnosing::share_results() {
  if (explanation() == nullptr || !explained_ || trials() == nullptr || scripting_.trial()) return;
  put_to_trial(*shown_, *trials_);
  judge_suspects(*shown_, *trials_);
}

const script::Explanation* Diagnosing::explanation() const {
  return inquiry_ && outcomes_ == scripting_.outcomes() ? shown_.get() : nullptr;
}

const script::Trials* Diagnosing::trials() const {
  return own_outcomes_ == scripting_.own_outcomes() ? trials_.get() : nullptr;
}

bool Diagnosing::waits_for_click(Only which) const {
  return trials() != nullptr && !trials_->done(which) &&
         (which == Only::kLines ? line_seconds_ : seed_seconds_) <= 0;
}

bool Diagnosing::is_unlimited(Only which) const {
  return has_time_for(which) && std::isinf(which == Only::kLines ? line_seconds_ : seed_seconds_);
}

void Diagnosing::allow(Only which, bool allowed) {
  (which == Only::kLines ? line_seconds_ : seed_seconds_) =
      allowed ? std::numeric_limits<double>::infinity() : 0;
}

}  // namespace ui
