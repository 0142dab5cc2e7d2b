// The lecturer's notes: what to say, the class's answers, what comes next, the clock, and buttons
// that jump to other places in the lecture.
#include <algorithm>
#include <initializer_list>
#include <variant>

#include "app/front_ends/window/learning/classroom.h"
#include "app/front_ends/window/learning/hands.h"
#include "app/front_ends/window/learning/lecture.h"
#include "app/front_ends/window/panels/lessons/drawings/marks.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

constexpr int kMinuteSeconds = 60;

std::string clock_text(std::uint64_t seconds) {
  const std::string rest = std::to_string(seconds % kMinuteSeconds);
  return std::to_string(seconds / kMinuteSeconds) + (rest.size() < 2 ? ":0" : ":") + rest;
}

class Notes {
 public:
  using Section = void (Notes::*)();

  // Shows the sections in a pane that scrolls.
  static void show(PanelContext& c, const char* id, const scene::Box& box,
                   std::initializer_list<Section> sections) {
    Pane s(c.gui, id, box, c.gui.theme->panel, true);
    Column column(s, length(Gap::kLarge), Gap::kSmall);
    Notes notes(c, column);
    for (const Section section : sections) {
      const float before = column.used().bottom();
      (notes.*section)();
      if (column.used().bottom() > before) column.gap(Gap::kLarge);
    }
    column.scroll_if_needed();
  }

  // Shows this step's notes. If it has none, shows its text.
  void script() {
    constexpr float kWide = 480;
    const scene::Style words{.size = column_.width() > kWide ? 24.0f : 18.0f, .color = t_.ink};
    if (c_.lesson == nullptr) return script_without_lesson(words);
    const lesson::Walkthrough& walk = c_.lesson->walk();
    const std::vector<lesson::Step>& steps = walk.lesson().steps;
    column_.heading(walk.lesson().title, tr("step {1} of {2}", walk.step() + 1, steps.size()));
    scene::Style title = bold(words);
    title.size += 3;
    column_.paragraph(walk.shown_step().title, title);
    if (!walk.shown_step().notes.empty())
      return add_prose(column_, walk.shown_step().notes, words, c_.lesson->path());
    // Without notes, the lecturer gets the lesson's own text.
    for (const lesson::Part& part : walk.shown_step().parts) {
      if (const auto* prose = std::get_if<lesson::Prose>(&part))
        add_prose(column_, prose->blocks, words, c_.lesson->path());
      column_.gap(Gap::kMedium);
    }
  }

  void next() {
    const bool step = c_.lesson != nullptr && !c_.lesson->walk().at_last_step();
    if (!step && playlist_ == nullptr) return;
    column_.heading(tr("Next"), playlist_ != nullptr ? tr("minutes") : "");
    if (step) {
      const lesson::Walkthrough& walk = c_.lesson->walk();
      add_way("notes.next", walk.lesson().steps[walk.step() + 1].title,
              key_of(info(Action::kNextBookmark)), true, Action::kNextBookmark);
    }
    if (playlist_ == nullptr) return;
    constexpr std::size_t kMostScenes = 5;
    const std::size_t first = c_.lecture.scene() + 1;
    for (std::size_t i = first; i < std::min(playlist_->scenes.size(), first + kMostScenes); ++i) {
      const lesson::Scene& scene = playlist_->scenes[i];
      add_way("notes.scene:" + std::to_string(i + 1), scene.title,
              std::to_string(scene.minutes) + (scene.optional ? "?" : ""), !step && i == first,
              GoToScene{i});
    }
  }

  void clock() {
    scene::Style figures = bold(type_.figure);
    figures.size = 36;
    const std::string planned =
        playlist_ == nullptr ? "" : tr("of {1}", clock_text(kMinuteSeconds * playlist_->minutes()));
    const ButtonOptions restart{
        .label = tr("From 0"), .kind = ButtonKind::kQuiet, .tip = {tr("Start the clock again")}};
    column_.heading(tr("Time"));
    column_.line({piece::label(clock_text(c_.lecture.seconds()), figures),
                  piece::text(planned, type_.soft), piece::fill(),
                  piece::button("notes.clock", restart, [this] { c_.lecture.start_clock(); })});
    if (playlist_ == nullptr) return;
    column_.paragraph(lateness_text(), type_.body);
    column_.line({drawing::lecture_plan(*playlist_, c_.lecture.scene(), c_.lecture.seconds())});
  }

  void answers() {
    const lesson::Predict* asked = c_.lesson == nullptr ? nullptr : c_.lesson->question();
    if (asked == nullptr) return;
    Hands hands = count_hands(presenter_.hands, asked->choices.size());
    std::string aside = hands.all > 0 ? tr("{1} hands", hands.all) : "";
    const host::Host* host = c_.classroom.host();
    const host::Poll* poll = host == nullptr || hands.all > 0 ? nullptr : host->polls().shown();
    const bool again = poll != nullptr && poll->question.second;
    if (poll != nullptr) {
      hands = {again ? poll->second : poll->first, poll->votes_now()};
      aside = tr("votes: {1}", hands.all);
    }
    column_.heading(tr("The class's answers"), aside);
    column_.paragraph(lesson::plain(asked->question), type_.heading);
    for (std::size_t i = 0; i < asked->choices.size(); ++i) {
      const lesson::Choice& choice = asked->choices[i];
      column_.between({piece::label(answer_letter(i), bold(type_.code))}, [&](Column& row) {
        row.line(
            {piece::text(lesson::plain(choice.text), choice.right ? type_.heading : type_.body),
             piece::fill(), choice.right ? piece::icon(scene::Icon::kCheck, t_.ink) : piece::none(),
             piece::label((again ? std::to_string(poll->first[i]) + " → " : "") +
                              std::to_string(hands.of[i]),
                          type_.code)});
        row.line({piece::progress(hands.share(i))});
      });
      column_.gap(Gap::kSmall);
    }
    column_.flow({piece::input("notes.hands", presenter_.hands, {.hint = tr("hands: 3 22 16")}),
                  switch_button("notes.bars", tr(presenter_.bars ? "Hide" : "Show"),
                                presenter_.bars, tr("The class sees the bars"))});
  }

  void ways_back() {
    column_.heading(tr("Back to a safe state"), tr("the current run is kept as a branch"));
    const auto add = [&](Action action, const std::string& text) {
      add_way("notes." + std::string(info(action).name), text, key_of(info(action)),
              action == Action::kSceneStart, action);
    };
    add(Action::kSceneStart, tr("This scene, from its start"));
    add(Action::kLessonStart, tr("All of it, from the start"));
    add(Action::kHealthy, tr("A healthy cluster with its first leader"));
  }

  void room() { add_room_controls(c_, column_); }

  // The buttons for the second window, which the class sees.
  void wall() {
    const Callback open_or_close = c_.sends(Action::kSecondWindow);
    if (presenter_.wall) {
      return column_.flow(
          {switch_button("notes.freeze", tr("Freeze the picture"), presenter_.frozen),
           switch_button("notes.black", tr("Black"), presenter_.black),
           piece::button("notes.close_wall", {.label = tr("Close")}, open_or_close)});
    }
    const std::string why_not = why_not_here();
    const std::string where =
        tr("On the second screen if there is one; else a window to be "
           "dragged there, or shared in a call");
    const ButtonOptions open{.label = tr("Open a window for the class"),
                             .enabled = why_not.empty(),
                             .tip = {why_not.empty() ? where : why_not}};
    column_.flow({piece::button("notes.open_wall", open, open_or_close)});
  }

 private:
  Notes(PanelContext& c, Column& column)
      : c_(c),
        column_(column),
        t_(column.theme()),
        type_(column.type()),
        presenter_(c.state.presenter),
        playlist_(c.lecture.playlist()) {}

  void script_without_lesson(const scene::Style& words) {
    if (playlist_ != nullptr && playlist_->scenes[c_.lecture.scene()].file.empty())
      return column_.paragraph(playlist_->scenes[c_.lecture.scene()].title, bold(words));
    column_.paragraph(tr("Notes stand in lessons. Open one [F2], or a playlist: lessons and "
                         "runs in their order, with minutes."),
                      type_.soft);
  }

  // Adds a row that jumps to another place in the lecture. `usual` highlights the row as the
  // default choice.
  void add_way(const std::string& name, const std::string& text, const std::string& aside,
               bool usual, const Request& request) {
    const auto content = [&](Column& row) {
      row.caption(text, usual ? type_.heading : type_.body, aside,
                  colored(type_.small_code, t_.ink2));
    };
    const ItemOptions options{.chosen = usual, .paint = {.fill = t_.raised, .stroke = t_.divider}};
    if (column_.tile(name, options, content).clicked) c_.out.push_back(request);
    column_.gap(Gap::kSmall);
  }

  static Piece switch_button(const char* name, const std::string& label, bool& on,
                             const std::string& tip = "") {
    return piece::button(
        name, {.label = label, .kind = on ? ButtonKind::kChosen : ButtonKind::kPlain, .tip = {tip}},
        [&on] { on = !on; });
  }

  std::string lateness_text() const {
    const std::int64_t late = c_.lecture.seconds_late();
    if (late < 0)
      return tr("{1} min left for this scene", (kMinuteSeconds - 1 - late) / kMinuteSeconds);
    if (late < kMinuteSeconds) return tr("This scene is over time");
    const std::string words = tr("{1} min late.", late / kMinuteSeconds);
    const lesson::Scene* scene = c_.lecture.to_leave_out();
    return scene == nullptr ? words : words + " " + tr("Leave out “{1}”", scene->title);
  }

  PanelContext& c_;
  Column& column_;
  const scene::Theme& t_;
  const Type& type_;
  UiState::Presenter& presenter_;
  const lesson::Playlist* playlist_;  // null outside a lecture
};

}  // namespace

// In one column the votes come first, because long notes would push them out of sight.
void draw_notes_pane(PanelContext& c, const scene::Box& box) {
  Notes::show(c, "###notes", box,
              {&Notes::answers, &Notes::script, &Notes::next, &Notes::clock, &Notes::ways_back,
               &Notes::wall, &Notes::room});
}

// The stage is at the top left. The notes fill one to three columns, depending on the window's
// width.
void draw_notes(PanelContext& c) {
  constexpr float kTwoColumns = 900, kClockShare = 0.42f;
  draw_stage(c);
  if (c.layout.has_logs) draw_simple_logs(c, c.layout.logs);
  const scene::Box& all = c.layout.notes;
  const scene::Box& above = c.layout.has_logs ? c.layout.logs : c.layout.stage;
  const scene::Box below{all.x, above.bottom(), c.layout.narrow ? all.w : above.w,
                         all.bottom() - above.bottom()};
  if (c.layout.narrow) return draw_notes_pane(c, below);
  Notes::show(c, "###notes_safe", below, {&Notes::wall, &Notes::room, &Notes::ways_back});
  scene::Box rest{above.right(), all.y, all.w - above.w, all.h};
  if (rest.w <= kTwoColumns) {
    return Notes::show(c, "###notes", rest,
                       {&Notes::answers, &Notes::script, &Notes::next, &Notes::clock});
  }
  const float clock_width = kClockShare * rest.w;
  rest.w -= clock_width;
  Notes::show(c, "###notes", rest, {&Notes::script, &Notes::next});
  Notes::show(c, "###notes_time", {rest.right(), all.y, clock_width, all.h},
              {&Notes::clock, &Notes::answers});
}

}  // namespace ui
