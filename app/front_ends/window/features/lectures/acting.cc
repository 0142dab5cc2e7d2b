#include "app/front_ends/window/features/lectures/acting.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/watch/panels/what_if_pane.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"

namespace ui {

using presenting::Overlay;

constexpr const char *kUndoButton = "undo", *kDetourButton = "lessons";

Acting::Acting(UiState& state, Playback& playback, Lecture& lecture, const Phones& phones)
    : state_(state), playback_(playback), lecture_(lecture), phones_(phones) {}

bool Acting::is_on() const {
  return has_audience(state_) && !state_.shown.hides_run() && !state_.shown.has(Show::kPuzzle) &&
         !phones_.covers();
}

presenting::Lecture* Acting::script() {
  return state_.shown.has(Show::kProof) ? nullptr : lecture_.now();
}

presenting::Controls::Context Acting::context(const Act& act) {
  return {
      lecture_.venue(),
      script(),
      state_.playing,
      act,
      {playback_.run().covers()},
      &state_.own<presenting::WhatIf>(),
      playback_.hides_mistakes(),
      [this](raft::Dialect dialect) { offer_new_run(state_, playback_.run().view(), dialect); }};
}

Overlay& Acting::overlay(Screen screen) {
  constexpr std::array kKinds = {Overlay::Kind::kForClass, Overlay::Kind::kForClass,
                                 Overlay::Kind::kOnlyPicture, Overlay::Kind::kOnlyBar};
  const auto place = static_cast<std::size_t>(screen);
  drawn_[place] = true;
  return overlays_[place] ? *overlays_[place] : overlays_[place].emplace(kKinds[place]);
}

const presenting::Offered& Acting::offered(bool with_buttons) {
  // While time runs, the buttons may lag by so many frames. A press always looks at the run anew.
  constexpr int kLag = 10;
  const raft::NodeId chosen = shows_exhibit_ ? raft::kNoNode : controls_.chosen();
  if (offered_.chosen != chosen || offered_.playing != state_.playing) offered_for_ = 0;
  offered_.chosen = chosen;
  offered_.playing = state_.playing;
  offered_.rewires = !shows_exhibit_ && playback_.run().why_not(Needs::kActing).empty();
  if (!controls_.has_sheet()) offered_.sheet = {};
  if ((!with_buttons && !controls_.has_sheet()) || offered_for_ > 0) return offered_;
  offered_for_ = kLag;
  const presenting::Controls::Context now = context();
  offered_.bar = controls_.bar(now);
  offered_.more = controls_.more(now);
  offered_.sheet = controls_.sheet(now);
  offered_.node.clear();
  if (chosen != raft::kNoNode) offered_.node = controls_.node_buttons(now);
  offered_.has_script = now.lecture != nullptr;
  const bool improvises = offered_.has_script && now.lecture->improvises();
  offered_.left_script = improvises || (offered_.has_script && lecture_.waiting() != nullptr);
  if (!offered_.more.empty()) {
    const bool can_undo = !offered_.has_script || improvises;
    offered_.more.push_back(
        {kUndoButton, words::tr("Undo"),
         can_undo ? words::tr("Take back the last action") : words::tr("You are on the script"),
         can_undo, offered_.more.back().group + 2});
    // The lecturer's screen has a button of its own.
    if (offered_.has_script && state_.shown.has(Show::kDemo))
      offered_.more.push_back({kDetourButton, words::tr("Lessons…"),
                               words::tr("Show a lesson, and then return to this slide"), true,
                               offered_.more.back().group + 1});
  }
  return offered_;
}

void Acting::ask(presenting::Intent intent) {
  if (!std::holds_alternative<std::monostate>(intent)) asked_.push_back(std::move(intent));
}

const picture::Drag& Acting::drag() const {
  static const picture::Drag kNoDrag;
  for (const auto& overlay : overlays_) {
    if (overlay && overlay->is_gripped()) return overlay->drag();
  }
  return kNoDrag;
}

// A class sees one tick a second, unless the user has chosen a speed.
void Acting::follow_audience() {
  constexpr int kClassSpeed = 4;
  static_assert(kSpeeds[kClassSpeed].factor * kTicksPerSecond == 1);
  if (was_on_ == is_on()) return;
  was_on_ = !was_on_;
  controls_ = {};
  shared_ = {};
  if (sped_up_ && state_.speed == kClassSpeed) state_.speed = kFirstSpeed;
  sped_up_ = was_on_ && state_.speed == kFirstSpeed;
  if (sped_up_) state_.speed = kClassSpeed;
}

// The keys and the buttons act on the same node.
void Acting::share_choice() {
  if (state_.selected_node() != shared_) {
    controls_.choose(state_.selected_node());
    auto& demo = overlays_[static_cast<std::size_t>(Screen::kDemo)];
    if (demo && state_.selected_node() != raft::kNoNode) demo->wake();
  }
  shared_ = controls_.chosen();
  if (state_.selected_node() == shared_) return;
  state_.selected = shared_ == raft::kNoNode ? scene::Target{} : scene::Target::of_node(shared_);
}

void Acting::pass(double seconds, bool time_waits) {
  labels.clear();
  follow_audience();
  for (std::size_t i = 0; i < overlays_.size(); ++i) {
    if (!std::exchange(drawn_[i], false)) overlays_[i].reset();
    if (overlays_[i]) overlays_[i]->pass(seconds);
  }
  if (!is_on() || time_waits) return;
  const bool moved = controls_.moving();
  controls_.pass(context(), seconds, frame_share());
  if (moved) playback_.readings().changes.unmark();
}

void Acting::show(const presenting::Stage& stage, presenting::Sight& sight) {
  follow_audience();
  if (!is_on()) return;
  const sim::Instant now = stage.view().position.at;
  offered_for_ = std::exchange(shown_at_, now) < now ? std::max(0, offered_for_ - 1) : 0;
  std::array<std::uint64_t, 4> slide{playback_.runs()};
  const presenting::Lecture* lecture = script();
  if (lecture != nullptr)
    slide = {playback_.runs(), lecture->place().scene, lecture->place().press, lecture->jumps()};
  if (std::exchange(slide_, slide) != slide) {
    for (auto& overlay : overlays_) {
      if (overlay) overlay->lower();
    }
  }
  share_choice();
  controls_.show(context(), stage, sight);
  offered_.on_slide = lecture != nullptr && !lecture->improvises() && !controls_.has_close_up();
  // A slide leaves the room for the bar too, so that nothing moves when the bar comes.
  sight.words.above_bar = true;
  sight.words.beside_sheet = controls_.has_sheet();
  // No button cuts a single direction, so a lecturer who looks for one gets a hint. In a
  // lecture, that stands on the lecturer's screen.
  const auto& demo = overlays_[static_cast<std::size_t>(Screen::kDemo)];
  if (lecture == nullptr && demo && demo->awaits_choice() && offered_.rewires &&
      sight.words.corner.empty() && !controls_.has_sheet())
    sight.words.corner = words::tr("Drag a node onto another to cut that direction");
  presenting::preview_drag(stage, drag(), sight);
  shows_exhibit_ = static_cast<bool>(sight.content.exhibit);
}

Status Acting::carry_out(const presenting::Intent& intent, const Act& act) {
  namespace asks = presenting::intent;
  if (const auto* refusal = std::get_if<asks::ExplainRefusal>(&intent))
    return Error{Code::kUnavailable, refusal->why};
  state_.notice.clear();
  if (const auto* choice = std::get_if<asks::ChooseNode>(&intent)) {
    if (!shows_exhibit_) {
      controls_.choose(choice->node);
    } else if (choice->node != raft::kNoNode) {
      controls_.open_node(context(), choice->node);
    }
    return ok();
  }
  if (std::holds_alternative<asks::ReturnToScript>(intent)) {
    if (script() != nullptr && script()->improvises()) {
      lecture_.turn(true);
    } else {
      lecture_.end_detour();
    }
    return ok();
  }
  if (const auto* turn = std::get_if<asks::TurnSlide>(&intent)) {
    if (script() != nullptr && script()->improvises()) lecture_.turn(true);
    lecture_.turn(turn->ahead);
    return ok();
  }
  playback_.stand();
  if (const auto* message = std::get_if<asks::OpenMessage>(&intent)) {
    controls_.open_message(context(), message->id);
    return ok();
  }
  if (const auto* press = std::get_if<asks::PressButton>(&intent)) {
    if (press->name == kDetourButton) {
      state_.own<HallState>().detours = {.open = true, .fresh = true};
      return ok();
    }
    if (press->name != kUndoButton) return controls_.press(context(act), press->name);
    if (script() == nullptr || !lecture_.turn(false)) undo_action();
    return ok();
  }
  lecture_.arrive();
  const sim::ClusterView& view = playback_.run().view();
  std::vector<sim::Command> commands;
  if (const auto* rewiring = std::get_if<presenting::Rewiring>(&intent))
    commands = presenting::commands_for(view, *rewiring);
  if (const auto* dropped = std::get_if<picture::Drag>(&intent))
    commands = presenting::commands_for(view, presenting::rewiring_of(view, *dropped));
  if (commands.empty()) return ok();
  RAFT_TRY(controls_.act(context(act), commands));
  const std::vector<session::RecordedCommand> all = playback_.run().session()->commands();
  if (commands.size() > 1 && all.size() >= commands.size())
    gestures_.emplace_back(all.end() - static_cast<std::ptrdiff_t>(commands.size()), all.end());
  return ok();
}

void Acting::undo_action() {
  const session::Session* const shown = playback_.run().session();
  if (shown == nullptr) return;
  const std::vector<session::RecordedCommand> all = shown->commands();
  std::size_t count = 1;
  for (const auto& gesture : gestures_) {
    if (gesture.size() <= all.size() && std::equal(gesture.rbegin(), gesture.rend(), all.rbegin()))
      count = gesture.size();
  }
  for (; count > 0; --count) {
    const sim::Position before = shown->position();
    playback_.undo();
    // It has taken back a bookmark instead, or it has failed.
    if (shown->position() == before) return;
  }
}

bool Acting::carry_out(const Act& act) {
  const std::vector<presenting::Intent> asked = std::exchange(asked_, {});
  if (asked.empty() || !is_on()) return false;
  for (const presenting::Intent& intent : asked) {
    const Status done = carry_out(intent, act);
    show_error(state_, done);
    // An error of input or output names a path.
    if (!done && done.error().code != Code::kIo) state_.own<HallState>().reply_with(state_.notice);
  }
  share_choice();
  offered_for_ = 0;
  return true;
}

bool Acting::escape() {
  for (auto& overlay : overlays_) {
    if (overlay && overlay->escape()) return true;
  }
  return controls_.close();
}

bool Acting::holds_time() const {
  return std::any_of(overlays_.begin(), overlays_.end(),
                     [](const auto& overlay) { return overlay && overlay->is_gripped(); });
}

bool Acting::moving() const {
  return controls_.moving() ||
         std::any_of(overlays_.begin(), overlays_.end(),
                     [](const auto& overlay) { return overlay && overlay->moving(); });
}

}  // namespace ui
