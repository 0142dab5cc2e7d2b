#include "app/front_ends/window/platform/frame.h"

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/puzzle_run.h"

namespace ui {

Frame::Frame(App& app, Renderer& renderer) : app_(app), renderer_(renderer) {
  app_.part<Guide>().set_moves(true);
}

void Frame::heard() { settling_.stir(); }

std::optional<double> Frame::rest(const Keyboard& keyboard) {
  if (app_.moving() || keyboard.waiting()) settling_.stir();
  if (!settling_.settled()) return 0;
  // A progress display, the blinking caret, the lecturer's clock and a pending tooltip each need an
  // occasional frame. Otherwise wait for input.
  constexpr double kProgress = 0.1, kCaret = 0.4;
  if (app_.state().own<ExportState>().running || app_.state().own<WatchState>().search.running)
    return kProgress;
  if (app_.state().dialog.on_desktop || app_.state().presenter.room) return kProgress;
  if (const PuzzleRun* puzzle = app_.part<Puzzling>().puzzle();
      puzzle != nullptr && puzzle->searches())
    return kProgress;
  if (app_.files().keeping().busy()) return kProgress;
  if (app_.part<ScenarioFile>().busy() || app_.part<CoreInShell>().is_busy())
    return files::kSettlesWithin;
  // The pointer's mark and the hint about F11 hide after some seconds.
  constexpr double kCountdown = 0.2;
  const auto& hall = app_.state().own<HallState>();
  if (hall.pointing.seconds > 0 || hall.hint > 0) return kCountdown;
  if (ImGui::GetIO().WantTextInput) return kCaret;
  constexpr double kClock = 1;
  if (app_.state().shown.has(Show::kNotes)) return kClock;
  if (app_.gui().tip && ImGui::GetTime() - app_.gui().tip_since < 0.5) return kProgress;
  return std::nullopt;
}

Status Frame::draw(Keyboard& keyboard, Pointer& pointer, ImVec2 size, double seconds) {
  RAFT_TRY(app_.prepare(size.x, size.y));
  follow_atlas();
  renderer_.begin_frame();
  ImGui::GetIO().DisplaySize = size;
  give_input(keyboard, pointer, app_.state());
  app_.frame(seconds);
  RAFT_TRY(app_.complete_frame(size.x, size.y, [this] { follow_atlas(); }));
  settling_.drawn(*ImGui::GetDrawData());
  dump_.write(app_);
  renderer_.take_pictures(*ImGui::GetDrawData());
  render({0, 0}, size);
  return ok();
}

void Frame::follow_atlas() {
  if (atlas_ == app_.look().atlas_version()) return;
  renderer_.take_atlas();
  atlas_ = app_.look().atlas_version();
}

void Frame::draw_waiting(ImVec2 size, const Waiting& waiting) {
  renderer_.begin_frame();
  ImGui::GetIO().DisplaySize = size;
  app_.draw_waiting(waiting);
  // The name of the user's program may have characters that are not loaded yet.
  if (app_.look().waits() && app_.prepare(size.x, size.y)) {
    follow_atlas();
    app_.draw_waiting(waiting);
  }
  render({0, 0}, size);
}

void Frame::draw_wall() {
  const float left = ImGui::GetIO().DisplaySize.x;
  render({left, 0}, app_.state().presenter.size);
}

// Renders the part of the frame that belongs to one window.
void Frame::render(ImVec2 from, ImVec2 size) {
  ImDrawData& data = *ImGui::GetDrawData();
  data.DisplayPos = from;
  data.DisplaySize = size;

  const bool second = from.x > 0;
  const scene::Theme& theme = second ? scene::projector_theme() : *app_.state().theme;
  renderer_.render(data, theme.canvas);
}

}  // namespace ui
