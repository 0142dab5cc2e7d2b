#include "app/front_ends/window/learning/acting.h"

#include <algorithm>
#include <utility>

#include "app/classroom/wall/wall.h"
#include "app/front_ends/window/learning/classroom.h"
#include "app/front_ends/window/learning/lecture.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"

namespace ui {

using presenting::Overlay;

Acting::Acting(UiState& state, Playback& playback, Lecture& lecture, const Classroom& classroom)
    : state_(state), playback_(playback), lecture_(lecture), classroom_(classroom) {}

bool Acting::is_on() const {
  return has_audience(state_) && !state_.shown.hides_run() && !state_.shown.has(Show::kPuzzle) &&
         !wall::covers(classroom_.host());
}

presenting::Lecture* Acting::script() {
  return state_.shown.has(Show::kProof) ? nullptr : lecture_.now();
}

presenting::Controls::Context Acting::context(const Act& act) {
  return {lecture_.venue(), script(), state_.playing, act, {playback_.run().covers()}};
}

Overlay& Acting::overlay(Screen screen) {
  constexpr std::array kKinds = {Overlay::Kind::kForClass, Overlay::Kind::kForClass,
                                 Overlay::Kind::kOnlyPicture, Overlay::Kind::kOnlyBar};
  const auto place = static_cast<std::size_t>(screen);
  drawn_[place] = true;
  return overlays_[place] ? *overlays_[place] : overlays_[place].emplace(kKinds[place]);
}

presenting::Offered Acting::offered(bool with_buttons) {
  presenting::Offered offered{
      .chosen = shows_exhibit_ ? raft::kNoNode : controls_.chosen(),
      .playing = state_.playing,
      .rewires = !shows_exhibit_ && playback_.run().why_not(Needs::kActing).empty()};
  if (!with_buttons) return offered;
  const presenting::Controls::Context now = context();
  offered.bar = controls_.bar(now);
  offered.more = controls_.more(now);
  if (offered.chosen != raft::kNoNode) offered.node = controls_.node_buttons(now);
  offered.has_script = now.lecture != nullptr;
  offered.left_script = offered.has_script && now.lecture->improvises();
  return offered;
}

void Acting::ask(presenting::Intent intent) {
  if (!std::holds_alternative<std::monostate>(intent)) asked_.push_back(std::move(intent));
}

const class_picture::Drag& Acting::drag() const {
  static const class_picture::Drag kNoDrag;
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
  // While the lecturer points at the own picture, the wall must have the same layout.
  const UiState::Presenter::Pointing& pointing = state_.presenter.pointing;
  auto& on_wall = overlays_[static_cast<std::size_t>(Screen::kSecondWindow)];
  if (on_wall && !on_wall->is_gripped() && pointing.seconds > 0 && !pointing.on_wall)
    on_wall->lower();
  if (!is_on() || time_waits) return;
  const bool moved = controls_.moving();
  controls_.pass(context(), seconds, frame_share());
  if (moved) playback_.readings().changes.unmark();
}

void Acting::show(const presenting::Stage& stage, presenting::Sight& sight) {
  follow_audience();
  if (!is_on()) return;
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
  if (lecture == nullptr || lecture->improvises() || controls_.has_close_up())
    sight.words.above_bar = true;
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
    if (script() != nullptr && script()->improvises()) lecture_.turn(true);
    return ok();
  }
  playback_.stand();
  if (const auto* message = std::get_if<asks::OpenMessage>(&intent)) {
    controls_.open_message(context(), message->id);
    return ok();
  }
  if (const auto* press = std::get_if<asks::PressButton>(&intent))
    return controls_.press(context(act), press->name);
  lecture_.arrive();
  const sim::ClusterView& view = playback_.run().view();
  std::vector<sim::Command> commands;
  if (const auto* rewiring = std::get_if<presenting::Rewiring>(&intent))
    commands = presenting::commands_for(view, *rewiring);
  if (const auto* dropped = std::get_if<class_picture::Drag>(&intent))
    commands = presenting::commands_for(view, presenting::rewiring_of(view, *dropped));
  return commands.empty() ? ok() : controls_.act(context(act), commands);
}

bool Acting::carry_out(const Act& act) {
  const std::vector<presenting::Intent> asked = std::exchange(asked_, {});
  if (asked.empty() || !is_on()) return false;
  for (const presenting::Intent& intent : asked) show_error(state_, carry_out(intent, act));
  share_choice();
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
