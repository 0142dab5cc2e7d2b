// Takes random actions from the window's table, with each kind of file open in turn, and checks the
// window after each. RAFTARIUM_SEEDS sets the number of seeds, RAFTARIUM_FIRST_SEED the first one.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/checking/drawn/reader.h"
#include "app/checking/drawn/starts.h"
#include "app/explaining/explain/trace.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/support/words/server_names.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/lecture_editing.h"
#include "tests/ui/same_moment.h"

namespace ui {
namespace {

enum class Opened : std::uint8_t { kRecording, kLesson, kPuzzle, kTrace, kRoom, kDrawn, kEditor };

class RandomUser {
 public:
  RandomUser(Opened opened, std::uint64_t seed) : rng_(seed, static_cast<std::uint64_t>(opened)) {
    h_.state().reduced_motion = rng_.below(2) == 0;
    open(opened);
  }
  ~RandomUser() { words::use_language(words::Language::kEnglish); }

  // Returns what is wrong, with the actions that led there, or "".
  std::string work(std::uint64_t actions) {
    for (std::uint64_t i = 0; i < actions; ++i) {
      act();
      h_.frame(2);
      if (h_.app().part<Storytelling>().busy()) h_.settle();
      if (h_.state().dialog.open == Dialog::kUnsaved) wanted_.reset();
      if (h_.state().dialog.open != Dialog::kNone) h_.app().perform(action::kEscape);
      settle(h_);
      if (const std::string wrong = misfit_of_lecture_editor(h_); !wrong.empty())
        return wrong + "\nafter: " + done_;
      // The editor covers all that the other checks look at.
      if (h_.app().part<LectureEditor>().is_shown() && !wanted_) continue;
      for (const auto check :
           {&RandomUser::wrong_shown, &RandomUser::script_error, &RandomUser::stray_text,
            &RandomUser::stale_answer, &RandomUser::stale_account, &RandomUser::wrong_in_set_up,
            &RandomUser::difference_after_reopening}) {
        if (const std::string wrong = (this->*check)(); !wrong.empty())
          return wrong + "\nafter: " + done_;
      }
    }
    return "";
  }

 private:
  template <class T>
  const T& one_of(const std::vector<T>& all) {
    return all[rng_.below(all.size())];
  }

  std::string file_in(const std::string& folder, const std::string& ending) {
    std::vector<std::string> paths;
    for (const auto& entry : std::filesystem::directory_iterator(in_source_tree(folder))) {
      if (entry.path().extension() == ending && entry.path().stem() != "README")
        paths.push_back(entry.path().string());
    }
    std::sort(paths.begin(), paths.end());
    return one_of(paths);
  }

  void open_file(const std::string& path) {
    done_ += std::filesystem::path(path).filename().string() + ", ";
    const Status opened = h_.app().open_file(path);
    EXPECT_TRUE(opened) << opened.error().message;
    h_.frame();
  }

  void open(Opened opened) {
    switch (opened) {
      case Opened::kRecording:
        open_file(in_source_tree("assets/demo.scenario"));
        EXPECT_TRUE(h_.app().files().save(testing::TempDir() + "opened.raftrec"));
        return open_file(testing::TempDir() + "opened.raftrec");
      case Opened::kLesson:
        return open_file(file_in("lessons", ".md"));
      case Opened::kPuzzle:
        return open_file(file_in("assets/puzzles", ".md"));
      case Opened::kTrace:
        return open_file(
            in_source_tree(rng_.below(2) == 0 ? "assets/own-raft.jsonl" : "tests/ui/lab.jsonl"));
      case Opened::kDrawn:
        EXPECT_TRUE(h_.app().files().play_scenario(
            drawn::boot_lines(drawn::random_drawing(rng_.next(), 1 + rng_.below(7))) + "tick 30\n",
            "drawn"));
        return h_.app().perform(action::kSetUpMode);
      case Opened::kEditor:
        edits_lecture_ = true;
        return h_.app().part<LectureEditor>().carry_out(
            {.what = LectureEdit::kOpen, .text = file_in("lessons", ".playlist")});
      case Opened::kRoom:
        open_file(file_in("lessons", ".playlist"));
        EXPECT_TRUE(h_.app().part<Lecture>().go_to(
            rng_.below(h_.app().part<Lecture>().playlist()->scenes.size())));
        EXPECT_TRUE(h_.app().part<Classroom>().open("127.0.0.1:0"));
    }
  }

  // Half of the actions move through time or a lesson, or else few runs would get anywhere.
  Action some_action() {
    static const std::vector<Action> kMoves = {
        action::kNextBookmark, action::kNextBookmark,     action::kNextBookmark,
        action::kOneTick,      action::kPreviousBookmark, action::kOneEvent,
        action::kEventBack,    action::kToStart,          action::kToTip,
        action::kUndo,         action::kGremlins,         action::kCrashOrRestart,
        action::kStepMode,     action::kNextStop,         action::kPreviousStop,
        action::kSetUpMode,    action::kWatchMode,        action::kStoryMode,
        action::kTickBack,     action::kNextLine,         action::kPreviousLine,
        action::kNextDecision, action::kPreviousDecision, action::kStepAhead,
        action::kStepBack};
    std::vector<Action> enabled;
    const bool moves = rng_.below(2) == 0;
    for (const ActionInfo& row : action_table()) {
      // A film would be written into the user's folder, and a slide would replace the clipboard.
      if (row.action == action::kCopySlide && can_copy_pictures()) continue;
      if (row.action == action::kShortFilm || !h_.app().why_off(row.action).empty()) continue;
      const auto weight = moves ? std::count(kMoves.begin(), kMoves.end(), row.action) : 1;
      enabled.insert(enabled.end(), static_cast<std::size_t>(weight), row.action);
    }
    return one_of(enabled);
  }

  void act() {
    App& app = h_.app();
    const std::uint64_t kind = rng_.below(20);
    if (edits_lecture_ && rng_.below(4) != 0) {
      edit_lecture();
    } else if (h_.has("detour.words") || (kind == 6 && offers_detours(app))) {
      take_detour();
    } else if (kind == 7 && h_.state().shown.has(Show::kDemo)) {
      done_ += "click demo.end, ";
      imgui::add_pointer({1, 1});
      h_.frame(2);
      h_.click("demo.end");
    } else if (h_.state().shown.sets_up() && kind < 14) {
      set_up();
    } else if (h_.state().shown.has(Show::kStory) && kind < 14) {
      tell();
    } else if (kind > 11 && (h_.has("bar.show") || h_.has("bar.play") || h_.has("bar.less") ||
                             h_.has("bar.all-nodes"))) {
      act_on_picture();
    } else if (kind > 13 && h_.has("guide.tools")) {
      click_on_lesson_screen();
    } else if (kind < 2) {
      const raft::NodeId node = one_of(app.view().nodes).id;
      done_ += "select n" + std::to_string(node.value) + ", ";
      h_.state().selected = scene::Target::of_node(node);
    } else if (kind == 2) {
      const sim::Instant at{rng_.below(app.playback().run().futures().tip.millis + 1)};
      done_ += "tape " + sim::short_text({at.millis}) + ", ";
      app.playback().go_to(session::AtTick{at});
    } else if (kind == 3) {
      const std::string line = one_of<std::string>(
          {"put x 1", "get x", "tick 7", "say \"look\"", "heal", "Read", "kill leader",
           "restart all", "show 2", "stop 1", "quick.read.more", "quick.write.more",
           "quick.partition", "quick.crash.more", "quick.restart.more", "view:Class"});
      done_ += "'" + line + "', ";
      if (h_.click(line)) {
        for (const char* row : {"request.send", "cut.leader", "crash:n1", "restart:n1"})
          h_.click(row);
        if (app.gui().menu_open) h_.key(key::kEscape);
      } else {
        app.commands().run({line});
      }
    } else if (kind > 15 && h_.state().shown.has(Show::kStep)) {
      edit_scenario();
    } else if (kind == 5) {
      ask();
    } else if (kind == 4 && app.part<Guide>().lesson() != nullptr) {
      done_ += "answer, ";
      app.part<Guide>().answer(rng_.below(2));
    } else {
      const Action action = some_action();
      done_ += std::string(action.name) + ", ";
      // The window's own seed would make the test differ from run to run.
      if (action == action::kPractice)
        return app.part<SettingUp>().practise(1 + rng_.below(3), rng_.next());
      note_what_opens(action);
      app.perform(action);
    }
  }

  void take_detour() {
    const auto& lesson = one_of(h_.app().part<Guide>().search().entries());
    const TakeDetour detour{lesson.path, static_cast<std::size_t>(rng_.below(lesson.steps.size()))};
    done_ += "detour to lesson " + lesson.number + " step " + std::to_string(detour.step) + ", ";
    carry_out(detour, h_.app());
  }

  void edit_lecture() {
    if (h_.app().part<LectureEditor>().is_shown()) {
      done_ += edit_lecture_at_random(h_, rng_) + ", ";
    } else {
      done_ += "back to the lecture editor, ";
      h_.app().part<LectureEditor>().carry_out({LectureEdit::kResume});
    }
  }

  void click_on_lesson_screen() {
    std::vector<std::string> names{"guide.tools"};
    const auto start = one_of<std::string>(
        {"lesson.move", "lesson.choice", "lesson.hint", "puzzle.move", "node:", "message:"});
    for (const auto& [name, place] : h_.app().gui().widgets.all()) {
      if (name.starts_with(start)) names.push_back(name);
    }
    const std::string name = one_of(names);
    done_ += "click " + name + ", ";
    h_.click(name);
    if (h_.app().gui().menu_open) h_.key(key::kEscape);
  }

  // Clicks something on the class picture, or drags from a node or from beside it.
  void act_on_picture() {
    if (h_.hover("bar.show")) h_.frame();
    std::vector<std::string> names;
    std::vector<ImVec2> places;
    for (const auto& [name, place] : h_.app().gui().widgets.all()) {
      const bool is_node = name.starts_with("node:");
      if (is_node || name.starts_with("bar.") || name.starts_with("class.")) names.push_back(name);
      if (!is_node) continue;
      places.emplace_back((place.min.x + place.max.x) / 2, (place.min.y + place.max.y) / 2);
      places.emplace_back(place.max.x + 200, place.max.y);
    }
    if (!places.empty() && rng_.below(3) == 0) {
      const std::uint64_t from = rng_.below(places.size()), to = rng_.below(places.size());
      done_ += "drag " + std::to_string(from) + " to " + std::to_string(to) + ", ";
      return h_.drag(places[from], places[to]);
    }
    const std::string name = one_of(names);
    done_ += "click " + name + ", ";
    h_.click(name);
    while (h_.app().part<Audience>().acting().controls().moving()) h_.app().frame(0.25);
  }

  // Types a line, or sends one of the editor's requests.
  void edit_scenario() {
    Scripting& scripting = h_.app().part<Scripting>();
    const std::string& text = scripting.whole_text();
    if (rng_.below(2) == 0) {
      const std::size_t at = text.rfind('\n', rng_.below(text.size() + 1)) + 1;
      const auto line = one_of<std::string>({"tick 2", "put z 1", "expect no leader", "# why"});
      done_ += "type '" + line + "' at " + std::to_string(at) + ", ";
      scripting.type(at, 0, line + "\n");
    } else {
      const std::uint64_t what = rng_.below(static_cast<std::uint64_t>(InScript::What::kRun) + 1);
      const std::uint64_t number = rng_.below(scripting.line_count() + 2);
      done_ += "request " + std::to_string(what) + " for " + std::to_string(number) + ", ";
      scripting.carry_out({static_cast<InScript::What>(what), number});
    }
    scripting.finish();
  }

  // Clicks something in Draw logs, or presses one of its keys.
  void set_up() {
    std::vector<std::string> names;
    const std::string start = one_of<std::string>(
        {"drawn.", "drawn.add", "drawn.choice", "proof:", "pose:", "practice.o", "start:"});
    for (const auto& [name, place] : h_.app().gui().widgets.all()) {
      if (name.starts_with(start)) names.push_back(name);
    }
    if (!names.empty()) {
      const std::string name = one_of(names);
      done_ += "click " + name + ", ";
      h_.click(name);
    } else if (start == "start:") {
      const auto origin = one_of<std::string>({"moment", "empty", "random", "7", "8c"});
      done_ += "start from " + origin + ", ";
      h_.app().part<SettingUp>().start_from(origin);
    } else {
      const int code = one_of<int>({'1', '2', '5', 'C', key::kLeft, key::kDown, key::kEnter,
                                    key::kSpace, key::kBackspace, key::kEqual, key::kMinus});
      done_ += "key " + std::to_string(code) + ", ";
      h_.key(code);
    }
  }

  // Clicks something in Story that does not replace the user's run, or presses one of its keys.
  void tell() {
    std::vector<std::string> names;
    std::string start = one_of<std::string>({"story.add_p",   "story.decline",   "story.draft",
                                             "story.step:",   "story.add_q",     "story.task",
                                             "story.join",    "story.trim",      "story.quiet",
                                             "story.own_q",   "story.condition", "story.holds",
                                             "story.subject", "story.add_o",     "story.drop_",
                                             "story.reword",  "story.add_s",     "story.remove_s",
                                             "story.style",   "story.for",       "story.more",
                                             "story.way:",    "story.picture",   "node:",
                                             "message:",      "story.anyway",    "story.keep_a",
                                             "story.decider", "story.right",     "story.text_",
                                             "story.form",    "story.close_up",  "key"});
    if (h_.app().part<Storytelling>().start() != nullptr)
      start = one_of<std::string>({"points.", "points.", "points.draft", "points.draft", "key"});
    for (const auto& [name, place] : h_.app().gui().widgets.all()) {
      if (name.starts_with(start)) names.push_back(name);
    }
    if (names.empty()) {
      const int code = one_of<int>({'M', key::kLeft, key::kRight, key::kPageDown});
      done_ += "key " + std::to_string(code) + ", ";
      return h_.key(code);
    }
    const std::string name = one_of(names);
    done_ += "click " + name + ", ";
    h_.click(name);
  }

  // An action that opens a thing must bring it into sight, unless it switches it off again.
  std::string wrong_shown() {
    const std::optional<Show> wanted = std::exchange(wanted_, std::nullopt);
    if (wanted && !h_.state().shown.has(*wanted) && h_.state().notice.empty())
      return "it has neither opened nor said why";
    return misfit_of_shown(h_);
  }

  void note_what_opens(Action action) {
    const auto* window = std::get_if<OnWindow>(&info(action).does);
    // From a problem, some actions lead to Practice although they name Draw logs, and the reverse.
    if (window == nullptr || !window->opens || h_.app().part<SettingUp>().practice() != nullptr)
      return;
    // Beside the class picture, its key offers detours or lectures.
    if (action == action::kLessons &&
        (offers_detours(h_.app()) || h_.state().shown.has(Show::kDemo)))
      return;
    if (!h_.state().shown.has(*window->opens)) wanted_ = window->opens;
  }

  // The answers belong to the drawing, every proof plays, and the user's run waits unchanged.
  std::string wrong_in_set_up() {
    if (h_.state().notice.starts_with(words::tr("This run cannot be shown: {1}", "")))
      return h_.state().notice;
    const Draft& draft = h_.app().part<SettingUp>().draft();
    const Result<drawn::Drawing> copied = drawn::read_drawing(draft.scenario(), "copy");
    if (!copied || *copied != drawn::all_terms_given(draft.drawing()))
      return "the copied scenario differs:\n" + draft.scenario();
    if (drawn::answers_for(draft.drawing()).occurrence.reason != draft.answers().occurrence.reason)
      return "the answers are stale";
    const session::Session* aside = h_.app().files().set_aside();
    const session::Session& own = aside != nullptr ? *aside : h_.session();
    const std::pair now{own.position(), own.work()};
    const bool waits = aside != nullptr || h_.state().shown.hides_run();
    const bool moved = waits && waiting_ && *waiting_ != now;
    waiting_ = waits ? std::optional(now) : std::nullopt;
    return moved ? "the user's run has changed unseen" : "";
  }

  void ask() {
    const Asking::Open* open = h_.app().part<Asking>().open();
    if (open != nullptr && rng_.below(2) == 0) {
      const std::string widget = rng_.below(4) == 0
                                     ? "answer.earlier"
                                     : "answer.link:" + std::to_string(1 + rng_.below(3)) +
                                           one_of<std::string>({"", ".tick", ".without"});
      done_ += "click " + widget + ", ";
      if (h_.click(widget)) return h_.settle();
      done_ += "show a run, ";
      return h_.app().part<Asking>().show_way_on();
    }
    const sim::NodeView& node = one_of(h_.app().view().nodes);
    const std::string name = "n" + std::to_string(node.id.value),
                      last = std::to_string(node.last.value);
    const std::string line =
        "why " + one_of<std::string>({"not committed " + last, "not applied " + name + " " + last,
                                      "no leader", "not leader " + name, "not answered r1",
                                      "behind " + name, "term " + name, "violated", "role " + name,
                                      "applied " + name, "first " + name, "match n1 " + name,
                                      "log " + name + " " + last, "members " + name, "answer r1"});
    done_ += "'" + line + "', ";
    h_.app().commands().run({line});
  }

  // An open answer must be the one that a fresh question gets at this moment.
  std::string stale_answer() {
    const Asking::Open* open = h_.app().part<Asking>().open();
    if (open == nullptr) return "";
    if (h_.app().playback().run().covers().any()) return "an answer is shown beside hidden parts";
    const explain::Trace* trace = h_.app().playback().run().trace();
    const words::ServerNumbers numbers(h_.app().playback().run().first_server());
    const Result<why::Answer> fresh = trace != nullptr
                                          ? trace->answer(open->question)
                                          : why::answer(h_.session(), open->question, open->acting);
    const bool same =
        fresh ? open->answer && why::text_of(*fresh) == why::text_of(*open->answer) : !open->answer;
    return same ? "" : "the answer is about another moment";
  }

  // The account must be the one that is made afresh for this event.
  std::string stale_account() {
    const step::Account* shown = h_.app().part<Stepping>().account();
    Run& run = h_.app().playback().run();
    if (!h_.state().shown.has(Show::kStep)) return "";
    if (run.covers().any()) return "Step is shown beside hidden parts";
    if (shown == nullptr || run.session() == nullptr) return "";
    const Result<step::Account> fresh = step::Accountant().latest(h_.session());
    const bool same =
        fresh && fresh->at == shown->at && fresh->what == shown->what && fresh->why == shown->why;
    return same ? "" : "the account is about another event";
  }

  std::string script_error() {
    const LessonRun* lesson = h_.app().part<Guide>().lesson();
    if (lesson != nullptr && !lesson->error.empty()) return "the lesson fails: " + lesson->error;
    const std::string& notice = h_.state().notice;
    return notice.find(".md:") == std::string::npos ? "" : "a script error is shown: " + notice;
  }

  std::string stray_text() {
    // A trace numbers its events itself.
    const Run& run = h_.app().playback().run();
    const std::uint64_t own = run.lines() && !run.facts().empty() ? run.facts().back().event : 0;
    if (h_.state().shown.hides_run()) return "";
    if (h_.state().told.event > std::max(h_.app().view().position.events, own))
      return "the caption is about a later event";
    const LessonRun* lesson = h_.app().part<Guide>().lesson();
    const host::Host* host = h_.app().part<Classroom>().host();
    if (lesson == nullptr || lesson->moves || lesson->movement || !lesson->error.empty()) return "";
    if (host != nullptr && host->screen() != host::Screen::kLecture) return "";
    if (lesson->presented) return stray_press();
    const bool there = lesson::moment_of(h_.session()) == lesson->walk().here();
    return there || lesson->away ? "" : "the lesson's text is beside another moment of the run";
  }

  // Before a class, the lecture's press takes the place of the learner's text.
  std::string stray_press() {
    if (h_.has("lesson.back")) return "the learner's text is beside a lecture's run";
    const presenting::Lecture* lecture = h_.app().part<Lecture>().now();
    if (lecture == nullptr) return "no lecture presents the lesson";
    if (lecture->improvises() || lecture->moving()) return "";
    const auto pressed =
        session::Session::replay(h_.session().recording(), lecture->press().target);
    return pressed && pressed->position() == h_.session().position()
               ? ""
               : "the lecture's words are beside another moment of the run";
  }

  std::string difference_after_reopening() {
    // A trace cannot be saved. A lesson or a puzzle may hide what a recording shows.
    Run& run = h_.app().playback().run();
    if (run.session() == nullptr) return "";
    const std::string path = testing::TempDir() + "random.raftrec";
    if (const Status saved = h_.app().session().save(path); !saved) return saved.error().message;
    Contents shown = contents_of(h_);
    const bool covered = run.covers().any();
    const session::AtPosition at{h_.session().position()};
    if (const Status opened = other_.app().open_file(path, at); !opened)
      return "the saved run does not open: " + opened.error().message;
    Contents reopened = contents_of(other_);
    if (covered) shown["gone entries"] = reopened["gone entries"];
    return difference(shown, reopened);
  }

  raft::Rng rng_;
  Harness other_{started(), 1280, 720};
  Harness h_{started(), 1280, 720};
  std::string done_;
  std::optional<std::pair<sim::Position, std::uint64_t>> waiting_;
  std::optional<Show> wanted_;
  bool edits_lecture_ = false;
};

class RandomActions : public testing::TestWithParam<Opened> {};

TEST_P(RandomActions, LeaveTheWindowTrue) {
  constexpr std::uint64_t kActions = 150;
  const std::uint64_t first = amount("RAFTARIUM_FIRST_SEED", 1);
  for (std::uint64_t seed = first; seed < first + amount("RAFTARIUM_SEEDS", 2); ++seed)
    EXPECT_EQ(RandomUser(GetParam(), seed).work(kActions), "") << "RAFTARIUM_FIRST_SEED=" << seed;
}

std::string name_of_kind(const testing::TestParamInfo<Opened>& which) {
  const std::vector<std::string> names = {"Recording", "Lesson", "Puzzle", "Trace",
                                          "Room",      "Drawn",  "Editor"};
  return names[which.index];
}

INSTANTIATE_TEST_SUITE_P(With, RandomActions,
                         testing::Values(Opened::kRecording, Opened::kLesson, Opened::kPuzzle,
                                         Opened::kTrace, Opened::kRoom, Opened::kDrawn,
                                         Opened::kEditor),
                         name_of_kind);

}  // namespace
}  // namespace ui
