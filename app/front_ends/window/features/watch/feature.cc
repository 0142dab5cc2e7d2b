// Watch: the run on the stage, with its logs, its pages, its console and its tape.
#include <algorithm>
#include <memory>
#include <utility>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/console_words.h"
#include "app/front_ends/window/features/watch/dialogs.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/panels/what_if_pane.h"
#include "app/front_ends/window/features/watch/searching.h"
#include "app/front_ends/window/features/watch/violations.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"

namespace ui {

namespace {

// If this layout has no tab for the selected page, selects another page. In a tabbed layout, the
// faults pane counts as open while its tab is shown.
void turn_pages(const Layout& layout, bool program, UiState& state) {
  if (!program && state.page == Page::kProgram) state.page = Page::kNode;
  if (!layout.tabbed && state.page == Page::kFaults) state.page = Page::kNode;
  if (layout.tabbed) state.faults_open = layout.has_pane && state.page == Page::kFaults;
  if (!layout.narrow && !layout.logs_aside) {
    if (state.page == Page::kLogs) state.page = Page::kNode;
  } else if (state.own<WatchState>().logs.wanted) {
    state.page = Page::kLogs;
  }
  state.own<WatchState>().logs.wanted = false;
}

// True unless the pane only has the Node page as it is at the start.
bool has_chosen_page(const UiState& state) {
  return state.page != Page::kNode || !state.own<WatchState>().node_page.whole.empty() ||
         state.own<WatchState>().node_page.unfolded.contains("disk") ||
         state.selected.kind != scene::Target::Kind::kNone;
}

// The keys 1 to 9 select a node.
void choose_by_digit(Common& app) {
  UiState& state = app.state();
  for (int digit = key::k1; digit <= key::k9; ++digit) {
    if (!key_pressed(digit, false)) continue;
    const raft::NodeId node{static_cast<std::uint64_t>(digit - key::k0)};
    if (app.view().node(node) == nullptr) continue;
    state.selected = scene::Target::of_node(node);
    state.own<WatchState>().keyboard_focus = true;
    show_selection(state);
  }
}

class WatchFeature final : public Feature {
 public:
  explicit WatchFeature(Common& app)
      : app_(app),
        state_(app.state()),
        own_(state_.own<WatchState>()),
        asking_(app.session(), state_, app.playback(), app.waiter()),
        searching_(app.session(), state_, app.files()) {
    app.offer(asking_, searching_);
    app.commands().take_words_with(
        [&app](const std::string& line) { return run_console_words(app, line); });
    state_.signals.new_run.listen([this] {
      own_.sequence = {};
      own_.history = {};
      own_.logs = {};
      own_.unexpected_seen = 0;
      own_.node_page.whole.clear();
      own_.difference_closed = false;
    });
    state_.signals.rerun.listen([this] {
      own_.history.selected = own_.history.hovered = 0;
      own_.sequence.anchor = 0;
      own_.difference_closed = false;
    });
    state_.signals.jump.listen([this] {
      own_.sequence.lit.clear();
      own_.sequence.shown = 0;
    });
  }

  void work(Phase phase, double seconds) override {
    if (phase == Phase::kBeforeTime) own_.alarm = std::max(0.0, own_.alarm - seconds);
    if (phase == Phase::kAfterTime) {
      searching_.follow();
      asking_.experiments().work();
    }
    if (phase == Phase::kBeforeDrawing) {
      asking_.follow();
      follow_history_check();
    }
  }

  bool moving() override {
    return own_.alarm > 0 || state_.console.focus || asking_.experiments().busy();
  }

  void wish(const explain::ChecksView& checks, LayoutWishes& wishes) override {
    Playback& playback = app_.playback();
    const LessonRun* lesson = lesson_of_learner(playback);
    notice_violations(
        checks, lesson != nullptr && !lesson->away && lesson->focused_page().has_value(), state_);
    const Run& run = playback.run();
    const Readings& readings = playback.readings();
    asking_.mark_tape(playback.readings().tape.input);
    wishes.logs = state_.logs_open;
    wishes.faults = state_.faults_open;
    wishes.both = state_.stage_view == StageView::kBoth;
    wishes.charts = state_.stage_view == StageView::kHistory;
    wishes.pane_width = state_.pane_width;
    wishes.logs_height = state_.logs_height;
    wishes.pane = state_.pane_open;
    wishes.page = has_chosen_page(state_) || asking_.open() != nullptr;
    wishes.rows = picture::watch_rows_heights(app_.view().nodes.size(), state_.details);
    wishes.footnote =
        run.session() != nullptr && (session::rules_of(app_.session()) != sim::kModelVersion ||
                                     !state_.impossible_start.empty());
    wishes.lanes = std::min<std::size_t>(readings.tape.input.kept.size(), scene::kMostKeptLanes);
    wishes.alarm = readings.stage.alarm().has_value();
    wishes.compare = playback.comparison() != nullptr;
    wishes.quick = run.why_not(Needs::kActing).empty() && !wishes.compare;
    if (own_.class_stage.value_or(false) && offers_class_view(state_))
      wishes.class_rows = std::max<std::size_t>(app_.view().nodes.size(), 1);
  }

  bool draw(Place place, PanelContext& c) override {
    const bool one_branch = c.compare == nullptr;
    if (place == Place::kLaidOut) turn_pages(c.layout, c.view.config.program != nullptr, state_);
    if (place == Place::kLeft && c.layout.has_faults) draw_faults_pane(c);
    if (place == Place::kStage && !one_branch) draw_comparison(c);
    if (place == Place::kStage && one_branch && c.layout.stage.h > 1) draw_stage(c);
    if (place == Place::kLogs && one_branch && c.layout.has_logs)
      draw_logs(c, logs_beside_sheet(c));
    if (place == Place::kPane && one_branch && c.layout.has_pane) draw_right_pane(c);
    if (place == Place::kPane) draw_time(c);
    if (place == Place::kPane) draw_what_if_pane(c);
    if (place == Place::kBorders) draw_floating_notice(c);
    if (place == Place::kMenus) draw_context_menu(c);
    return false;
  }

  bool take_keys(const KeyboardUse& use) override {
    const ImGuiIO& io = ImGui::GetIO();
    if (!use.covered && !io.WantTextInput && !io.KeyCtrl && !state_.shown.hides_run())
      choose_by_digit(app_);
    return false;
  }

  // Tab completes the word in the console.
  bool keeps_key(int code, bool /*control*/) override {
    return code == key::kTab && state_.console.active && !state_.console.text.empty();
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kGesture) return std::exchange(own_.cut_from, std::nullopt).has_value();
    if (depth == Depth::kWork) return app_.playback().cancel_seek();
    if (depth == Depth::kConsole)
      return clear_console() || std::exchange(state_.needs_program, false);
    if (depth == Depth::kView) return close_view();
    if (depth != Depth::kSelection) return false;
    if (state_.notice.empty() && state_.console.error.empty()) close_pane();
    state_.selected = {};
    state_.console.error.clear();
    state_.notice.clear();
    return true;
  }

 private:
  void follow_history_check() {
    // Drop the result of the history check if the user has rewound to an earlier event.
    if (state_.history_check && state_.history_check->event > app_.view().position.events)
      state_.history_check.reset();
    // If the continuous check has found a linearizability violation, mark it in the history view.
    if (state_.stage_view == StageView::kHistory && !state_.history_check &&
        app_.playback().run().found_unordered())
      check_history(app_.session(), state_);
  }

  bool clear_console() {
    if (!state_.console.active) return false;
    state_.console.text.clear();
    state_.console.error.clear();
    return true;
  }

  // Closes the faults, or else the right pane. Step's pane is not about the selection, so it
  // outlasts it.
  void close_pane() {
    const Shown& shown = state_.shown;
    if (shown.hides_run() || shown.has(Show::kDemo) || shown.has(Show::kNotes)) return;
    const bool had_faults = std::exchange(state_.faults_open, false);
    if (state_.page == Page::kFaults) state_.page = Page::kNode;
    if (!shown.has(Show::kStep)) {
      if (!had_faults || state_.tabbed) state_.pane_open = false;
    } else if (!had_faults && state_.selected == scene::Target{}) {
      app_.part<StepInWatch>().close_pane();
    }
  }

  bool close_view() {
    if (!app_.gui().focus.empty()) {
      app_.clear_focus();
    } else if (state_.own<WhatIfPane>().open) {
      state_.own<WhatIfPane>().open = false;
    } else if (asking_.open() != nullptr) {
      asking_.close();
    } else if (app_.playback().comparison() != nullptr) {
      app_.playback().end_comparison();
    } else {
      return false;
    }
    return true;
  }

  Common& app_;
  UiState& state_;
  WatchState& own_;
  Asking asking_;
  Searching searching_;
};

constexpr DialogInfo kWatchDialogs[] = {
    {Dialog::kBranches, tr_later("Branches"), DialogWidth::kWide, draw_branches},
    {Dialog::kSearch, tr_later("Search"), DialogWidth::kUsual, draw_search},
    {Dialog::kOptions, tr_later("Raft's options"), DialogWidth::kWide, draw_options},
    {Dialog::kCaption, tr_later("Bookmark or caption"), DialogWidth::kNarrow, draw_new_caption},
};

}  // namespace

extern const FeatureInfo kWatchFeature{watch_actions, kWatchDialogs, make_feature<WatchFeature>};

}  // namespace ui
