// Lectures: demo mode, the lecturer's screen, the second window, and the lecture editor.
#include <memory>
#include <utility>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/panels/class_view.h"
#include "app/front_ends/window/features/lectures/panels/detours.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/recent.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/support/files/text_file.h"
#include "app/support/words/server_names.h"

namespace ui {

namespace {

bool is_used(const ConsoleState& console) {
  return console.is_typed_in() || !console.error.empty();
}

// Sets the title to the name of the last bookmark, and the note to the text of the last `say`. The
// note stays empty if `told` is about a later event.
void find_bookmark_and_caption(Run& run, const scene::Told& told, DemoState& demo) {
  demo.title.clear();
  demo.note.clear();
  demo.place = demo.of = 0;
  const sim::Position now = run.view().position;
  for (const session::Milestone& milestone : run.milestones()) {
    if (milestone.kind != session::MilestoneKind::kBookmark) continue;
    ++demo.of;
    if (milestone.at.events > now.events || milestone.at.at > now.at) continue;
    demo.place = demo.of;
    demo.title = milestone.text;
  }
  for (const session::Mark& mark : run.marks()) {
    if (mark.kind == session::MarkKind::kNote && mark.at.events >= told.event)
      demo.note = mark.text;
  }
}

// True if Tab must not begin to move the focus. Some remotes send Tab and Enter, which would press
// a button such as "End the lecture". Shift+Tab still begins.
bool ignores_tab(const UiState& state, const Gui& gui) {
  const ImGuiIO& io = ImGui::GetIO();
  const bool in_form = io.WantTextInput || state.dialog.open != Dialog::kNone || gui.menu_open ||
                       state.welcome_open || state.shown.has(Show::kCourse);
  return state.presenter.remote && class_has_picture(state) && !in_form && !io.KeyShift &&
         gui.focus.empty();
}

// The effect of Save, Undo and the like while the lecture editor is shown.
template <const Action& action>
OnWindow in_editor() {
  return {.act = [](Common& app) { app.part<LectureEditor>().perform(action); },
          .keeps_welcome = true};
}

class LecturesFeature final : public Feature {
 public:
  explicit LecturesFeature(Common& app)
      : app_(app),
        state_(app.state()),
        demo_(state_.own<DemoState>()),
        setting_up_(app.part<SettingUp>()),
        lecture_(state_, app.playback(), app.files(), app.part<Guide>(), app.look()),
        phones_(make_phones(app, lecture_)),
        audience_(state_, app.playback(), app.look(), app.part<Guide>(), lecture_, *phones_),
        editor_({state_, app.files(), app.playback(), app.part<Storytelling>(), lecture_,
                 app.part<Exporting>()}) {
    app.offer(lecture_, *phones_, audience_, editor_);
    app.commands().watch([this] { lecture_.before_action(); });
    app.commands().take_names_from([this] {
      const presenting::Lecture* lecture = lecture_.now();
      return lecture != nullptr && setting_up_.proof_title() == nullptr ? lecture->names()
                                                                        : setting_up_.class_names();
    });
    setting_up_.new_problem.listen([this] { phones_->turn_to_class(); });
  }

  void work(Phase phase, double seconds) override {
    if (phase == Phase::kNewLanguage) lecture_.speak();
    if (phase == Phase::kBeforeTime) pass_time(seconds);
    if (phase == Phase::kAfterTime) {
      phones_->play(seconds);
      editor_.follow();
      state_.presenter.remote = listens_to_remote(app_);
    }
    if (phase == Phase::kAfterKeys) show_to_class(seconds);
    if (phase == Phase::kAfterRequests) acted_ = act_for_lecturer();
  }

  bool moving() override {
    const bool console_fades = demo_.console > 0 && !is_used(state_.console);
    return acted_ || console_fades || phones_->busy() || lecture_.moving() || audience_.moving() ||
           audience_.acting().moving() || editor_.busy();
  }

  void wish(const explain::ChecksView& /*checks*/, LayoutWishes& wishes) override {
    wishes.demo = state_.shown.has(Show::kDemo);
    if (wishes.demo || state_.presenter.wall)
      find_bookmark_and_caption(app_.playback().run(), state_.told, demo_);
    wishes.console = demo_.console > 0;
    // The lecturer's screen gets the whole window, unless something else has opened in it.
    wishes.notes = state_.shown.has(Show::kNotes) && !wishes.demo &&
                   !state_.shown.has(Show::kCourse) && !wishes.guide && !wishes.lesson_bar &&
                   !wishes.compare && !state_.shown.hides_run() && !wishes.banner;
    wishes.parts = !wishes.notes && shows_demo_parts();
    if (editor_.waits()) wishes.foot = kWayBackHeight;
  }

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kWall) draw_demo(c);
    if (place == Place::kStrips && editor_.waits()) draw_way_back(c, editor_);
    if (place == Place::kCaption && c.layout.has_caption && c.compare == nullptr) draw_caption(c);
    if (place == Place::kMenus && state_.own<HallState>().detours.open && offers_detours(app_))
      draw_detours(c);
    if (place == Place::kWelcome && editor_.is_shown()) {
      draw_lecture_editor(c, editor_);
      return true;
    }
    if (place != Place::kClassScreen || (!c.layout.notes && !state_.shown.has(Show::kDemo)))
      return false;
    c.layout.notes ? draw_lecturer_screen(c) : draw_demo(c);
    return true;
  }

  bool take_keys(const KeyboardUse& use) override { return !use.covered && take_remote_key(app_); }

  bool keeps_key(int code, bool /*control*/) override {
    return code == key::kTab && ignores_tab(state_, app_.gui());
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kWork && std::exchange(state_.own<HallState>().detours.open, false))
      return true;
    if (depth == Depth::kWork)
      return phones_->cancel_home() || (!state_.console.active && audience_.acting().escape());
    const bool has_selection =
        !state_.shown.sets_up() && state_.selected.kind != scene::Target::Kind::kNone;
    if (depth != Depth::kView || !state_.shown.has(Show::kDemo) || has_selection) return false;
    // A remote's start button sends Esc, which must not show the notes to the class.
    if (in_lecture(app_)) {
      state_.console.error.clear();
      state_.own<HallState>().reply_with(tr("{1} ends full screen", shortcut_name("F11")));
    } else {
      state_.shown.close(Show::kDemo);
    }
    return true;
  }

  void adapt(Action action, OnWindow& effect) override {
    if (action == action::kLessonNext) {
      effect.act = [](Common& app) {
        if (!app.part<Lecture>().turn(true)) app.part<Guide>().next();
      };
    } else if (action == action::kLessonBack) {
      effect.act = [](Common& app) {
        if (!app.part<Lecture>().turn(false)) app.part<Guide>().back();
      };
    } else if (action == action::kLessons && offers_detours(app_)) {
      effect = {.act = toggle_detours};
    } else if (action == action::kLessons && state_.shown.has(Show::kDemo) &&
               lecture_.now() == nullptr) {
      // The course has no place beside the class picture.
      effect = {.act = offer_lectures};
    } else if (action == action::kExport && lecture_.playlist() != nullptr) {
      effect.act = [](Common& app) {
        ask_what_to_export(app, app.part<Lecture>().playlist()->file);
      };
    }
    if (!editor_.is_shown()) return;
    if (action == action::kSave) effect = in_editor<action::kSave>();
    if (action == action::kSaveAs) effect = in_editor<action::kSaveAs>();
    if (action == action::kUndo) effect = in_editor<action::kUndo>();
    if (action == action::kRedo) effect = in_editor<action::kRedo>();
    if (action == action::kStoryMode || action == action::kMakeLesson)
      effect = in_editor<action::kStoryMode>();
  }

  std::optional<Status> open(const Opening& opening) override {
    if (opening.by_hand && editor_.is_shown()) {
      editor_.take_files({opening.path});
      return ok();
    }
    if (opening.by_hand || files::ending_of(opening.path) != ".playlist") return std::nullopt;
    note_own_lecture(state_, opening.path);
    // If it does not open, its card offers to edit it.
    if (state_.welcome_open) editor_.lectures_wanted.send();
    return lecture_.open(opening.path);
  }

  Work* shown_work() override { return editor_.is_shown() ? &editor_.file() : nullptr; }

 private:
  void pass_time(double seconds) {
    show_console(seconds);
    Acting& acting = audience_.acting();
    lecture_.pass(acting.holds_time() ? 0 : seconds);
    pass_hall_time(app_, seconds);
    state_.presenter.holds_time = acting.holds_time();
    acting.pass(seconds, time_waits(state_));
  }

  void show_to_class(double seconds) {
    show_console(0);
    lecture_.follow();
    const words::ServerNumbers numbers(app_.playback().run().first_server());
    audience_.follow(seconds, has_audience(state_) ? setting_up_.for_class() : std::nullopt,
                     setting_up_.proof_title(), setting_up_.class_names());
  }

  // Before a class, shows the console while the user types and for a few seconds afterwards.
  void show_console(double seconds) {
    constexpr double kStays = 3;
    if (is_used(state_.console)) {
      demo_.console = kStays;
    } else if (state_.shown.has(Show::kDemo) && (state_.notice.empty() || in_lecture(app_)) &&
               !shows_demo_parts()) {
      demo_.console =
          0;  // the headline tells what the command has done, and the bar needs its place back
    } else if (demo_.console > 0) {
      demo_.console -= seconds;
    }
  }

  // Only the class picture can show a script, drawn logs, or what a room adds.
  bool shows_demo_parts() const {
    if (audience_.sees_lecture() || state_.shown.sets_up() || phones_->covers()) return false;
    return demo_.parts || state_.stage_view == StageView::kSequence;
  }

  // Carries out what the lecturer has done to the class picture. Returns true if there was
  // anything.
  bool act_for_lecturer() {
    return audience_.acting().carry_out([this](const sim::Command& command) -> Status {
      if (std::string why = app_.commands().why_not(); !why.empty())
        return Error{Code::kUnavailable, std::move(why)};
      app_.commands().act(command);
      // An error in the console would open the console on the wall.
      std::string why = std::exchange(state_.console.error, "");
      return why.empty() ? ok() : Error{Code::kInvalidArgument, std::move(why)};
    });
  }

  Common& app_;
  UiState& state_;
  DemoState& demo_;
  SettingUp& setting_up_;
  Lecture lecture_;
  std::unique_ptr<Phones> phones_;
  Audience audience_;
  LectureEditor editor_;
  bool acted_ = false;  // the last frame has carried out an action after drawing
};

}  // namespace

extern const FeatureInfo kLecturesFeature{lectures_actions, {}, make_feature<LecturesFeature>};

}  // namespace ui
