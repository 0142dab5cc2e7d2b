// Step: the account of each event, the stops, and the scenario's editor with its verdict.
#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/common/undoing.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/dialogs.h"
#include "app/front_ends/window/features/step/drawings/snapshot_rows.h"
#include "app/front_ends/window/features/step/editor/script.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_bar.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/widgets/text_field.h"

namespace ui {

namespace {

Scripting& edits_of_scenario(Common& app) { return app.part<Scripting>(); }

class StepFeature final : public Feature, public StepInWatch {
 public:
  explicit StepFeature(Common& app)
      : app_(app),
        state_(app.state()),
        own_(state_.own<StepState>()),
        stepping_(app.session(), state_, app.playback()),
        scripting_(app.session(), state_, app.playback(), app.files()),
        file_(state_, app.files(), scripting_),
        diagnosing_(app.session(), state_, scripting_, app.waiter()) {
    app.offer(stepping_, stepping_.following(), scripting_, file_, diagnosing_,
              static_cast<StepInWatch&>(*this));
    stepping_.read_lines_from(scripting_);
    app.commands().write_into(scripting_);
    state_.signals.new_run.listen([this] {
      own_.stops.node = {};
      own_.pane_open = true;
      stepping_.following().stop();
    });
    state_.signals.rerun.listen([this] {
      own_.event_of_tick.reset();
      // The new text may have fewer nodes.
      if (app_.session().view().node(own_.stops.node) == nullptr) own_.stops.node = {};
    });
    state_.signals.pane_wanted.listen([this](std::string_view name) {
      if (name == "node" && state_.shown.has(Show::kStep)) own_.show(StepTab::kNode);
      if (name == "event") own_.show(StepTab::kEvent);
      if (name == "tick") own_.show(StepTab::kTick);
      if (name == "result") own_.show(StepTab::kResult);
    });
  }

  void work(Phase phase, double seconds) override {
    if (phase == Phase::kAfterTime) {
      scripting_.follow(seconds);
      diagnosing_.work();
      file_.follow(seconds);
    }
    if (phase == Phase::kBeforeDrawing) {
      scripting_.look();
      stepping_.note_failed_check(app_.part<CoreInStep>().fails_here());
      stepping_.follow();
    }
    if (phase == Phase::kAfterRequests) file_.follow(0);
  }

  bool moving() override { return scripting_.busy() || stepping_.busy() || diagnosing_.busy(); }
  bool watches_files() override { return file_.watches(); }
  bool look_at_files() override { return file_.look(); }

  void wish(const explain::ChecksView& checks, LayoutWishes& wishes) override {
    stepping_.mark_tape(app_.playback().readings().tape.input);
    wishes.script_width = state_.script_width;
    if (!state_.shown.has(Show::kStep)) return;
    wishes.step = wishes.script = wishes.page = true;
    open_pane_at_new_failure(checks);
    wishes.pane = own_.pane_open || app_.part<Asking>().open() != nullptr ||
                  (state_.tabbed && state_.faults_open);
    wishes.quick = !wishes.compare;
    if (wishes.logs) wishes.table = picture::step_rows_heights(app_.view().nodes.size());
    constexpr float kForOtherViews = 300;
    if (state_.own<WatchState>().ring_first) wishes.below_table = kLeastRingHeight;
    if (state_.stage_view != StageView::kRing) wishes.below_table = kForOtherViews;
  }

  bool draw(Place place, PanelContext& c) override {
    // If the editor went out of sight during typing, the next letters would be shortcuts.
    if (place == Place::kLeft && c.layout.tabbed && editor_has_keys(c.gui))
      own_.tab = StepTab::kScenario;
    if (place == Place::kLaidOut) show_editor_if_needed(c.layout);
    if (place == Place::kLeft && c.layout.has_script) draw_step_side(c);
    return false;
  }

  // F3 goes to the next match of a search. Tab completes the word in the dialog of stops.
  bool keeps_key(int code, bool /*control*/) override {
    if (code == key::kF3) return is_finding();
    return code == key::kTab && ImGui::GetIO().WantTextInput &&
           state_.dialog.open == Dialog::kStops && !state_.dialog.path.empty();
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kWork && is_finding() && !state_.console.active) {
      state_.own<ScriptPane>().focus = find_bar().has_keys();
      find_bar().close();
      return true;
    }
    if (depth == Depth::kWork) return stepping_.cancel();
    if (depth == Depth::kView) return state_.shown.has(Show::kStep) && stepping_.following().stop();
    if (depth != Depth::kConsole || !scripting_.cancel()) return false;
    state_.notice.clear();
    return true;
  }

  void adapt(Action action, OnWindow& effect) override {
    if ((action == action::kUndo || action == action::kRedo) &&
        scripting_.owns_undo(action == action::kRedo))
      undo_in<edits_of_scenario>(action, effect);
    if (!state_.shown.has(Show::kStep)) return;
    if (action == action::kInspector) {
      effect.act = [](Common& app) {
        bool& open = app.state().own<StepState>().pane_open;
        open = !open;
      };
      effect.on = [](const UiState& state) { return state.own<StepState>().pane_open; };
    }
    if (action == action::kOneEvent)
      effect.act = [](Common& app) { app.part<Stepping>().go_by_event(true); };
    if (action == action::kEventBack)
      effect.act = [](Common& app) { app.part<Stepping>().go_by_event(false); };
    if (action == action::kNextDecision)
      effect.act = [](Common& app) { app.part<Stepping>().go_by_decision(true); };
    if (action == action::kPreviousDecision)
      effect.act = [](Common& app) { app.part<Stepping>().go_by_decision(false); };
    if (action == action::kOneTick)
      effect.act = [](Common& app) { app.part<Stepping>().go_by_tick(true); };
    if (action == action::kTickBack)
      effect.act = [](Common& app) { app.part<Stepping>().go_by_tick(false); };
  }

  Work* shown_work() override {
    return file_.is_open() && app_.files().set_aside() == nullptr ? &file_ : nullptr;
  }

  bool shows_one_event() const override {
    const StepTab subject = stepping_.subject();
    return state_.shown.has(Show::kStep) && subject != StepTab::kResult &&
           subject != StepTab::kTick && subject != StepTab::kNode;
  }
  raft::NodeId node() const override { return stepping_.node(); }
  raft::NodeId acting_node() const override { return stepping_.acting_node(); }
  const presenting::EarlierRows* rows_before() const override { return stepping_.rows_before(); }
  std::optional<scene::Told> told() const override { return stepping_.told(); }
  const step::TickAccount* tick_on_stage() const override { return stepping_.tick_on_stage(); }
  std::string next_at_node_label(const PanelContext& c) const override {
    return next_at_node_words(c);
  }
  void follow(const decisions::Thread& thread) override {
    if (!may_show(state_, Show::kStep)) return;
    const Status begun = stepping_.following().begin(thread);
    begun ? begin_stepping(app_) : show_error(state_, begun);
  }
  std::uint64_t followed_index() const override {
    return state_.shown.has(Show::kStep) ? app_.part<Following>().index() : 0;
  }
  scene::Box draw_following(PanelContext& c, Surface& s, const scene::Box& first,
                            const scene::Box& second) const override {
    return draw_following_head(c, s, first, second);
  }
  void draw_bar(PanelContext& c, Surface& s, float pad, float cy) const override {
    draw_step_bar(c, s, pad, cy);
  }
  void draw_pane(PanelContext& c, const scene::Box& box) const override { draw_step_pane(c, box); }
  void close_pane() override { own_.pane_open = false; }
  void mark_rows(const PanelContext& c, Surface& s, const picture::Table& rows) const override {
    frame_wrong_values(c, s, rows);
  }
  float draw_below_table(PanelContext& c, Surface& s, const scene::Box& room,
                         const picture::Columns& columns) const override {
    const step::Account* const account = stepping_.account();
    if (account == nullptr) return 0;
    return drawing::draw_snapshot_rows(c, s, room, columns, account->snapshot_rows);
  }

 private:
  FindBar& find_bar() { return state_.own<ScriptPane>().find; }
  bool is_finding() { return state_.shown.has(Show::kStep) && find_bar().is_open(); }

  // In a small window, the editor is a tab.
  void show_editor_if_needed(const Layout& layout) {
    const bool offers = file_.offer() != nullptr,
               is_new = !std::exchange(offered_, offers) && offers;
    if (!layout.has_script && (is_new || (is_finding() && find_bar().has_keys())))
      own_.show(StepTab::kScenario);
  }

  void open_pane_at_new_failure(const explain::ChecksView& checks) {
    if (std::exchange(violations_, checks.unexpected) < checks.unexpected) own_.pane_open = true;
    // While the text runs again, its last verdict still counts.
    const script::Outcome* const outcome = scripting_.outcome();
    if (outcome == nullptr || !outcome->run.verdict) return;
    const script::Verdict& verdict = *outcome->run.verdict;
    const auto failure = verdict.failed ? std::optional(verdict.end) : std::nullopt;
    if (std::exchange(failure_, failure) != failure && failure && !own_.pane_open)
      own_.show(StepTab::kResult);
  }

  Common& app_;
  UiState& state_;
  StepState& own_;
  Stepping stepping_;
  Scripting scripting_;
  ScenarioFile file_;
  Diagnosing diagnosing_;
  std::size_t violations_ = 0;
  bool offered_ = false;  // the file had unsaved text to offer in the last frame
  std::optional<sim::Position> failure_;
};

constexpr DialogInfo kStepDialogs[] = {
    {Dialog::kStops, tr_later("Stop when…"), DialogWidth::kWide, draw_stops},
    {Dialog::kSourceFolder, tr_later("Your source"), DialogWidth::kUsual, draw_source_folder},
};

}  // namespace

extern const FeatureInfo kStepFeature{step_actions, kStepDialogs, make_feature<StepFeature>};

}  // namespace ui
