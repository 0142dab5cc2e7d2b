#include "app/front_ends/window/actions/stepping.h"

#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/pictures/scene/ring.h"

namespace ui {

using words::tr;

Stepping::Stepping(session::Session& session, UiState& state, Playback& playback)
    : session_(session), state_(state), playback_(playback) {}

bool Stepping::is_shown() const { return state_.shown.has(Show::kStep); }

bool Stepping::is_traced() const { return playback_.run().trace() != nullptr; }

Stepping::Basis Stepping::basis() const {
  const auto lines = playback_.run().lines();
  return {run_, session_.work(), lines ? lines->now : session_.position().events,
          step::active_branch(session_)};
}

void Stepping::follow() {
  if (std::exchange(run_, playback_.runs()) != run_) {
    accountant_ = {};
    hits_ = {};
    lines_.clear();
    jump_.reset();
  }
  playback_.own_run().stops = is_shown() ? state_.step.stops : step::Stops{};
  if (!is_shown()) jump_.reset();
  if (is_shown() && !is_traced()) {
    hits_.follow(session_, session_.breakpoints(), frame_share());
    finish_going_to_stop();
    follow_lines();
  }
  follow_account();
}

bool Stepping::busy() const { return is_shown() && !is_traced() && !hits_.done(); }

void Stepping::follow_account() {
  Run& run = playback_.run();
  const sim::Position here = run.view().position;
  // Outside of Step, only a step onto an event without facts needs an account, for its sentence.
  const bool wanted =
      is_shown() || (!is_traced() && state_.stepped == here &&
                     (run.facts().empty() || run.facts().back().event != here.events));
  const bool hurries = state_.playing && (state_.speed > kFirstSpeed || state_.hurried);
  if (!wanted || hurries) {
    account_.reset();
    account_basis_.reset();
    if (wanted) why_no_account_ = tr("Time passes too fast to follow. Press Space to stop it.");
    return;
  }
  if (account_basis_ == basis()) return;
  account_basis_ = basis();
  Result<step::Account> account =
      is_traced() ? step::latest_line(*run.trace()) : accountant_.latest(session_);
  account_.reset();
  if (account) {
    account_ = *std::move(account);
  } else if (account.error().code == Code::kNotFound) {
    why_no_account_ = tr("Nothing has happened yet. Press Right for the first event.");
  } else {
    why_no_account_ = account.error().message;
  }
}

// The lines stay when the user goes back, so that a click can lead forward again.
void Stepping::follow_lines() {
  Basis now = basis();
  if (lines_basis_) now.event = std::max(now.event, lines_basis_->event);
  if (lines_basis_ == now) return;
  lines_basis_ = basis();
  lines_ = playback_.readings().script.lines(session_);
}

std::optional<scene::Told> Stepping::told() const {
  if (!account_ || is_traced()) return std::nullopt;
  // The reason may name a value that a lesson hides.
  const bool hides = playback_.run().covers().any();
  return scene::Told{account_->at.events, account_->what, hides ? words::Phrase() : account_->why};
}

std::vector<scene::TapeEvent> Stepping::marks() const {
  std::vector<scene::TapeEvent> marks;
  if (!is_shown() || is_traced()) return marks;
  // The tape has no room for closer marks.
  constexpr std::uint64_t kMostMarks = 400;
  const std::uint64_t apart = session_.tip().at.millis / kMostMarks;
  for (const step::Hit& hit : hits_.hits()) {
    const bool crowded =
        marks.size() > kMostMarks / 4 && hit.at.at.millis < marks.back().at.millis + apart;
    if (hit.counts_for(state_.step.stops) && !crowded)
      marks.push_back({hit.at.at, scene::TapeMark::kStop, {}, hits_.words(hit)});
  }
  return marks;
}

bool Stepping::step_until(const std::function<bool()>& arrived) {
  constexpr int kMostEvents = 5000;
  for (int i = 0; i < kMostEvents; ++i) {
    const std::uint64_t before = session_.position().events;
    playback_.one_event();
    if (session_.position().events == before) return false;
    if (arrived()) return true;
  }
  return false;
}

void Stepping::forward() {
  if (is_traced()) return playback_.one_event();
  step_until([this] { return step::changes_something(session_, session_.position().events); });
}

void Stepping::back() {
  std::uint64_t event = session_.position().events;
  if (is_traced() || event == 0) return playback_.event_back();
  const std::deque<sim::Fact>& facts = session_.facts();
  // Nothing is known about the events before the oldest fact.
  const std::uint64_t oldest = facts.empty() ? 0 : facts.front().event;
  do {
    --event;
  } while (event > oldest && !step::changes_something(session_, event));
  playback_.go_to(session::AtEvent{event});
}

void Stepping::go_to_stop(bool ahead) {
  state_.playing = false;
  if (state_.step.stops.kinds.none() && session_.breakpoints().empty()) {
    state_.notice = tr("Choose a stop first");
    state_.step.tab = StepTab::kStops;
    return;
  }
  jump_ = {ahead, session_.position()};
}

void Stepping::finish_going_to_stop() {
  if (jump_ && jump_->from != session_.position()) jump_.reset();  // the user has moved on
  if (!jump_) return;
  const step::Stops& stops = state_.step.stops;
  const std::uint64_t event = session_.position().events;
  std::optional<step::Hit> hit =
      jump_->ahead ? hits_.next(stops, event) : hits_.previous(stops, event);
  if (!hits_.done() && !(hit && jump_->ahead)) {
    state_.notice = tr("Searching: {1} %. Press Esc to cancel", hits_.permille() / 10);
    return;
  }
  const bool ahead = std::exchange(jump_, std::nullopt)->ahead;
  if (hit) return playback_.go_to(session::AtEvent{hit->at.events});
  if (ahead) hit = hits_.after_end(session_, stops);
  if (!hit) {
    state_.notice = ahead ? tr("No later stop was found") : tr("No earlier stop");
    return;
  }
  playback_.run_to_event(hit->at.events);
}

raft::NodeId Stepping::node() const {
  if (state_.selected_node() != raft::kNoNode) return state_.selected_node();
  return account_ && !account_->nodes.empty() ? account_->nodes.front().node : raft::kNoNode;
}

void Stepping::go_to_next_event_at_node() {
  const raft::NodeId at = node();
  const sim::Position from = session_.position();
  if (step_until([&] { return step::happens_at(session_, at); })) return;
  playback_.go_to(session::AtPosition{from});
  state_.notice = tr("Nothing happens at {1} soon", scene::node_label(at));
}

bool Stepping::cancel() {
  if (!jump_) return false;
  jump_.reset();
  state_.notice.clear();
  return true;
}

}  // namespace ui
