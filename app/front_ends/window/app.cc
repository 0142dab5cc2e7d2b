#include "app/front_ends/window/app.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/common/recovering.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/layout.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/widgets/widgets.h"
#include "app/simulation/cluster/dialect.h"
#include "app/support/characters/printable.h"
#include "app/support/words/server_names.h"

namespace ui {

App::App(session::Session& session) : Common(session) {
  for (const FeatureInfo* feature : all_features()) features().push_back(feature->make(*this));
  imgui::configure();
  ImGui::GetIO().ConfigWindowsMoveFromTitleBarOnly = true;
}

App::~App() {
  // A feature may use the earlier ones.
  while (!features().empty()) features().pop_back();
}

Status App::prepare(float width, float height) {
  if (look().speak()) {
    // The language changed, so drop the texts that were cached in the old one.
    playback().readings().events = {};
    state().told = {};
    state().notice.clear();
    work(Phase::kNewLanguage, 0);
    if (state().dialog.open == Dialog::kRecover) find_spares(leaving(), state());
  }
  return look().prepare(width, height);
}

bool App::moving() {
  const bool plays = state().playing && !dialog_stops_time(state().dialog);
  return plays || unshown_ || playback().busy() || state().dialog.fresh || look().waits() ||
         std::any_of(features().begin(), features().end(),
                     [](const auto& one) { return one->moving(); });
}

bool App::watches_files() {
  return !state().kept.folder.empty() ||
         std::any_of(features().begin(), features().end(),
                     [](const auto& one) { return one->watches_files(); });
}

bool App::look_at_files() {
  return std::any_of(features().begin(), features().end(),
                     [](const auto& one) { return one->look_at_files(); }) ||
         files().keeping().has_news();
}

std::string App::title() {
  const Work& shown = shown_work();
  const bool is_run = shown.kind() == Writing::kRun || shown.kind() == Writing::kScenario;
  if (!is_run && !shown.title().empty())
    return characters::printable(shown.title()) + " · Raftarium";
  std::string file = state().file.empty() ? state().opened : split_path(state().file).rest;
  if (shown.kind() == Writing::kScenario && !file.empty()) file = shown.name();
  const bool has_seed = playback().run().session() != nullptr;
  if (has_seed && file.empty()) file = tr("Run");
  std::string text = file.empty() ? "" : characters::printable(file) + " · ";
  if (has_seed) text += tr("seed {1}", view().config.seed) + " · ";
  if (has_seed && view().config.is_figure_2())
    text += sim::dialect_words(view().config.dialect()).text() + " · ";
  return text + "Raftarium";
}

void App::begin_first_start(bool bare) {
  if (bare && files().open_start_folder()) {
    if (find_spares(leaving(), state())) show_dialog(state(), Dialog::kRecover);
    return;
  }
  explain::play_first_election(session());
  state().playing = true;
  if (bare && !state().learner.screen.empty()) {
    const bool goes_on = state().learner.screen == "lesson" && why_off(action::kLessonGoOn).empty();
    perform(goes_on ? action::kLessonGoOn : action::kLessons);
    mention_spares(leaving(), state());
  } else if (bare && find_spares(leaving(), state())) {
    show_dialog(state(), Dialog::kRecover);
  } else if (bare && !look().settings().welcomed) {
    perform(action::kWelcome);
  }
  state().pane_open = false;
}

// Frames cannot nest, so a wait that starts inside a frame shows no waiting screen.
bool App::wait(const Waiting& waiting) {
  return drawing_ || !look().ready() || !shows_ || shows_(waiting);
}

void App::draw_waiting(const Waiting& waiting) {
  gui().display = ImGui::GetIO().DisplaySize;
  ImGui::NewFrame();
  ui::draw_waiting(gui(), waiting);
  ImGui::Render();
}

void App::work(Phase phase, double seconds) {
  for (const auto& feature : features()) feature->work(phase, seconds);
}

void App::frame(double seconds) {
  work(Phase::kBeforeTime, seconds);
  if (!time_waits(state())) playback().pass(seconds);
  playback().follow();
  work(Phase::kAfterTime, seconds);
  if (auto chosen = choosing().follow()) out_.push_back(*std::move(chosen));
  files().pulse();
  ImGuiIO& io = ImGui::GetIO();
  io.DeltaTime = static_cast<float>(std::max(seconds, 0.0001));
  gui().display = io.DisplaySize;
  // The second window's content is drawn in the same frame, to the right of this window.
  if (const ImVec2 wall = state().presenter.size; wall.x > 0)
    io.DisplaySize = {gui().display.x + wall.x, std::max(gui().display.y, wall.y)};
  drawing_ = true;
  ImGui::NewFrame();
  gui().kept.begin_frame();
  gui().widgets.clear();
  gui().tip.reset();
  gui().close_menus = false;
  std::swap(gui().order, gui().order_before);
  gui().order.clear();
  handle_focus();
  handle_keys();
  gui().menu_open = false;
  work(Phase::kAfterKeys, seconds);
  draw_panels();
  draw_tooltip(gui());
  ImGui::Render();
  if (state().presenter.size.x > 0) keep_off_wall(gui());
  drawing_ = false;
  io.DisplaySize = gui().display;
  carry_out_requests();
  work(Phase::kAfterRequests, seconds);
  files().pulse();  // a command may have advanced time
}

void App::carry_out_requests() {
  const Outbox requests = std::exchange(out_, {});
  unshown_ = unshown_ || !requests.empty();
  for (const Request& request : requests) request.deliver(*this);
}

Status App::complete_frame(float width, float height, const std::function<void()>& loaded) {
  // Missing characters show as wide boxes. Once they are loaded, more text fits, and that text may
  // need further characters. So try several times.
  constexpr int kTries = 3;
  for (int i = 0; i < kTries && look().waits(); ++i) {
    RAFT_TRY(prepare(width, height));
    loaded();
    frame(0);
  }
  return ok();
}

void App::draw_panels() {
  const words::ServerNumbers numbers(playback().run().first_server());
  work(Phase::kBeforeDrawing, 0);
  const explain::ChecksView checks = playback().run().checks(state().history_check);
  unshown_ = checks.checking;
  playback().stage();  // brings the stage of the readings to this moment
  playback().lay_tape();
  LayoutWishes wishes;
  for (const auto& feature : features()) feature->wish(checks, wishes);
  const Layout layout = layout_window(gui().display.x / gui().k, gui().display.y / gui().k, wishes);
  state().tabbed = layout.tabbed;
  PanelContext c(*this, layout, checks, out_);
  draw(Place::kLaidOut, c);
  if (state().presenter.size.x > 0) draw_wall(checks, wishes);
  draw_places(c);
}

bool App::draw(Place place, PanelContext& c) {
  return std::any_of(features().rbegin(), features().rend(),
                     [&](const auto& feature) { return feature->draw(place, c); });
}

void App::draw_places(PanelContext& c) {
  using enum Place;
  if (draw(kWelcome, c)) return draw_dialogs(c);
  draw(kStrips, c);
  if (draw(kClassScreen, c)) {
    if (c.layout.banner.h > 0) draw(kBanner, c);
    draw(kMenus, c);
    return draw_dialogs(c);
  }
  draw(kHeader, c);
  if (draw(kEditor, c)) return draw_dialogs(c);
  for (const Place place : {kBanner, kLeft, kStage, kCaption, kLogs, kPane, kBorders, kMenus})
    draw(place, c);
  draw_dialogs(c);
  draw(kAboveDialogs, c);
}

void App::draw_wall(const explain::ChecksView& checks, LayoutWishes wishes) {
  const float k = gui().k;
  const Fonts* const fonts = gui().fonts;
  const scene::Theme* const theme = std::exchange(gui().theme, &scene::projector_theme());
  gui().picture = true;
  gui().origin = {gui().display.x, 0};
  gui().k = look().wall_scale();
  gui().fonts = look().wall_fonts();
  wishes.demo = wishes.logs = true;
  wishes.notes = wishes.compare = wishes.asks_again = false;
  wishes.foot = 0;
  const ImVec2 size = state().presenter.size;
  const Layout layout = layout_window(size.x / gui().k, size.y / gui().k, wishes);
  PanelContext c(*this, layout, checks, out_);
  draw(Place::kWall, c);
  gui().picture = false;
  gui().origin = {0, 0};
  gui().k = k;
  gui().fonts = fonts;
  gui().theme = theme;
}

}  // namespace ui
