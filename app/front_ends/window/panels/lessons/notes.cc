// What only the lecturer sees: what the class sees, what to say, the time, the hands that were
// counted, what comes next, and the way back to a safe state. With a second window for the class it
// fills this one, else it is a pane.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/learning/lecture.h"
#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/panels/lessons/hands.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/front_ends/window/platform/outside.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

using scene::Anchor;
using scene::Face;
using scene::Style;

std::string clock_text(std::uint64_t seconds) {
  const std::string rest = std::to_string(seconds % 60);
  return std::to_string(seconds / 60) + (rest.size() < 2 ? ":0" : ":") + rest;
}

class Notes {
 public:
  Notes(PanelContext& c, Surface& s, float x, float w) : c_(c), s_(s), t_(s.t()), x_(x), w_(w) {}

  // What to say: of this step, or of the last one before it that has notes.
  float saying(float y, float size) {
    const lesson::Playlist* playlist = c_.lecture.playlist();
    if (c_.lesson == nullptr) {
      const bool said = playlist != nullptr && playlist->scenes[c_.lecture.scene()].file.empty();
      if (!said) {
        return paragraph(s_, x_, y + 20,
                         tr("Notes stand in lessons. Open one [F2], or a playlist: lessons and "
                            "runs in their order, with minutes."),
                         w_, {.size = 15, .color = t_.ink2}, 22);
      }
      return paragraph(s_, x_, y + size, playlist->scenes[c_.lecture.scene()].title, w_,
                       {.size = size, .color = t_.ink, .weight = 600}, size * 1.35f);
    }
    const lesson::Walkthrough& walk = c_.lesson->walk();
    const std::vector<lesson::Step>& steps = walk.lesson().steps;
    draw_section(s_, x_, y + 14, w_, walk.lesson().title,
                 tr("step {1} of {2}", walk.step() + 1, steps.size()));
    y = paragraph(s_, x_, y + 24 + size, walk.shown_step().title, w_,
                  {.size = size * 1.15f, .color = t_.ink, .weight = 600}, size * 1.5f);
    std::size_t at = walk.step();
    while (at > 0 && steps[at].notes.empty()) --at;
    const ProseLook look{size, size * 1.4f, t_.ink, c_.lesson->path()};
    if (!steps[at].notes.empty()) return draw_blocks(s_, x_, y + 4, steps[at].notes, w_, look);
    // Without notes the lesson's own words are there to be said.
    for (const lesson::Part& part : walk.shown_step().parts) {
      if (const auto* prose = std::get_if<lesson::Prose>(&part))
        y = draw_blocks(s_, x_, y + 4, prose->blocks, w_, look);
    }
    return y;
  }

  float next(float y) {
    const lesson::Playlist* playlist = c_.lecture.playlist();
    const bool step = c_.lesson != nullptr && !c_.lesson->walk().at_last_step();
    if (!step && playlist == nullptr) return y;
    draw_section(s_, x_, y += 26, w_, tr("Next"), playlist != nullptr ? tr("minutes") : "");
    y += 12;
    if (step) {
      const lesson::Walkthrough& walk = c_.lesson->walk();
      if (row("notes.next", y, walk.lesson().steps[walk.step() + 1].title,
              key_of(info(Action::kNextBookmark)), true))
        c_.out.emplace_back(Action::kNextBookmark);
      y += 38;
    }
    if (playlist == nullptr) return y;
    constexpr std::size_t kShown = 5;
    for (std::size_t i = c_.lecture.scene() + 1, shown = 0;
         i < playlist->scenes.size() && shown < kShown; ++i, ++shown) {
      const lesson::Scene& scene = playlist->scenes[i];
      const std::string minutes = std::to_string(scene.minutes) + (scene.optional ? "?" : "");
      if (row("notes.scene:" + std::to_string(i + 1), y, scene.title, minutes, !step && shown == 0))
        c_.out.emplace_back(GoToScene{i});
      y += 38;
    }
    return y;
  }

  float time(float y) {
    const lesson::Playlist* playlist = c_.lecture.playlist();
    draw_section(s_, x_, y += 26, w_, tr("Time"), "");
    const std::string now = clock_text(c_.lecture.seconds());
    const Style big{.size = 36, .color = t_.ink, .face = Face::kMono, .weight = 700};
    const float end = s_.list().text(x_, y += 44, now, big);
    if (playlist != nullptr)
      s_.list().text(end + 12, y, tr("of {1}", clock_text(60 * playlist->minutes())),
                     {.size = 16, .color = t_.ink2});
    const std::string again = tr("From 0");
    const float bw = button_width(s_, again, "");
    if (button(s_, "notes.clock", {x_ + w_ - bw, y - 25, bw, 28},
               {.label = again,
                .kind = ButtonKind::kQuiet,
                .tip = {tr("Start the clock again"), "", ""}}))
      c_.lecture.start_clock();
    if (playlist == nullptr) return y + 12;
    y = paragraph(s_, x_, y + 24, late_words(), w_, {.size = 14, .color = t_.ink}, 20) - 8;
    return plan(y, *playlist) + 12;
  }

  // What the room answered: figures typed in the order of the answers.
  float hands(float y) {
    const lesson::Predict* asked = c_.lesson == nullptr ? nullptr : c_.lesson->question();
    if (asked == nullptr) return y;
    UiState::Presenter& presenter = c_.state.presenter;
    const Hands hands = count_hands(presenter.hands, asked->choices.size());
    draw_section(s_, x_, y += 26, w_, tr("The class's answers"),
                 hands.all > 0 ? tr("{1} hands", hands.all) : "");
    y = paragraph(s_, x_, y + 24, lesson::plain(asked->question), w_,
                  {.size = 14, .color = t_.ink, .weight = 600}, 20);
    for (std::size_t i = 0; i < asked->choices.size(); ++i) {
      const lesson::Choice& choice = asked->choices[i];
      s_.list().text(x_, y + 6, std::string(1, static_cast<char>('A' + i)),
                     {.size = 14, .color = t_.ink, .face = Face::kMono, .weight = 700});
      s_.list().text_within(x_ + 22, y + 6, lesson::plain(choice.text), w_ - 90,
                            {.size = 14, .color = t_.ink, .weight = choice.right ? 600 : 400});
      if (choice.right)
        scene::draw_icon(s_.pen(), scene::Icon::kCheck, x_ + w_ - 54, y + 2, t_.ink);
      s_.list().text(x_ + w_, y + 6, std::to_string(hands.of[i]),
                     {.size = 15, .color = t_.ink, .face = Face::kMono, .anchor = Anchor::kEnd});
      const float share =
          hands.all == 0 ? 0 : static_cast<float>(hands.of[i]) / static_cast<float>(hands.all);
      s_.list().rect({x_ + 22, y + 13, w_ - 22, 5}, 2.5f, {.fill = t_.sunken});
      if (share > 0)
        s_.list().rect({x_ + 22, y + 13, (w_ - 22) * share, 5}, 2.5f, {.fill = t_.accent});
      y += 32;
    }
    const std::string show = tr(presenter.bars ? "Hide" : "Show");
    const float bw = button_width(s_, show, "");
    input(s_, "notes.hands", {x_, y, w_ - bw - 8, 30}, presenter.hands,
          {.hint = tr("hands: 3 22 16")});
    if (button(s_, "notes.bars", {x_ + w_ - bw, y, bw, 30},
               {.label = show,
                .kind = presenter.bars ? ButtonKind::kChosen : ButtonKind::kPlain,
                .tip = {tr("The class sees the bars"), "", ""}}))
      presenter.bars = !presenter.bars;
    return y + 40;
  }

  float safe(float y) {
    draw_section(s_, x_, y += 26, w_, tr("Back to a safe state"),
                 w_ > 380 ? tr("what you leave stays, as a branch") : "");
    y += 12;
    const std::pair<Action, const char*> ways[] = {
        {Action::kSceneStart, tr_later("This scene, from its start")},
        {Action::kLessonStart, tr_later("All of it, from the start")},
        {Action::kHealthy, tr_later("A healthy cluster with its first leader")}};
    for (const auto& [action, words] : ways) {
      const std::string name(info(action).name);
      if (row("notes." + name, y, tr(words), key_of(info(action)), action == Action::kSceneStart))
        c_.out.emplace_back(action);
      y += 38;
    }
    return y;
  }

  // What the second window does.
  float wall(float y) {
    UiState::Presenter& presenter = c_.state.presenter;
    if (!presenter.wall) {
      const std::string label = tr("Open a window for the class");
      const std::string why = why_not_here();
      if (button(
              s_, "notes.open_wall", {x_, y + 8, std::min(w_, button_width(s_, label, "")), 30},
              {.label = label,
               .enabled = why.empty(),
               .tip = {why.empty() ? tr("On the second screen if there is one; else a window to be "
                                        "dragged there, or shared in a call")
                                   : why,
                       "", ""}}))
        c_.out.emplace_back(Action::kSecondWindow);
      return y + 46;
    }
    float x = x_;
    const auto switched = [&](const char* name, const char* words, bool& on) {
      const std::string label = tr(words);
      const float bw = button_width(s_, label, "");
      if (button(s_, name, {x, y + 8, bw, 30},
                 {.label = label, .kind = on ? ButtonKind::kChosen : ButtonKind::kPlain}))
        on = !on;
      x += bw + 8;
    };
    switched("notes.freeze", tr_later("Freeze the picture"), presenter.frozen);
    switched("notes.black", tr_later("Black"), presenter.black);
    const std::string label = tr("Close");
    if (button(s_, "notes.close_wall", {x, y + 8, button_width(s_, label, ""), 30},
               {.label = label}))
      c_.out.emplace_back(Action::kSecondWindow);
    return y + 46;
  }

 private:
  bool row(const std::string& name, float y, const std::string& words, const std::string& right,
           bool first) {
    const scene::Box box{x_, y, w_, 34};
    const Touch touch = s_.touch(name, box);
    s_.list().rect(box, 6,
                   {.fill = touch.hovered ? t_.select : t_.raised,
                    .stroke = first ? t_.accent : t_.divider,
                    .width = first ? 1.6f * t_.line : 1});
    const float key = s_.list().width(right, {.size = 13, .face = Face::kMono});
    s_.list().text_within(x_ + 12, y + 22, words, w_ - key - 40,
                          {.size = 14, .color = t_.ink, .weight = first ? 600 : 400});
    s_.list().text(x_ + w_ - 12, y + 22, right,
                   {.size = 13, .color = t_.ink2, .face = Face::kMono, .anchor = Anchor::kEnd});
    return touch.clicked;
  }

  std::string late_words() const {
    const std::int64_t late = c_.lecture.seconds_late();
    if (late < 60) {
      const std::int64_t left = late < 0 ? (59 - late) / 60 : 0;
      return left == 0 ? tr("This scene is over time") : tr("{1} min left for this scene", left);
    }
    const std::string words = tr("{1} min late.", late / 60);
    const lesson::Scene* scene = c_.lecture.to_leave_out();
    return scene == nullptr ? words : words + " " + tr("Leave out “{1}”", scene->title);
  }

  // A box for each scene, as wide as its minutes; the mark is now.
  float plan(float y, const lesson::Playlist& playlist) {
    const float minute = w_ / static_cast<float>(std::max<std::uint64_t>(1, playlist.minutes()));
    float x = x_;
    for (std::size_t i = 0; i < playlist.scenes.size(); ++i) {
      const float w = minute * static_cast<float>(playlist.scenes[i].minutes);
      const bool done = i < c_.lecture.scene(), here = i == c_.lecture.scene();
      s_.list().rect({x + 1, y, std::max(2.0f, w - 2), 18}, 3,
                     {.fill = done   ? t_.control
                              : here ? t_.select
                                     : t_.raised,
                      .stroke = here ? t_.accent : t_.divider,
                      .width = 1.2f});
      if (w > 22)
        s_.list().text(x + w / 2, y + 13.5f, std::to_string(i + 1),
                       {.size = 13,
                        .color = done ? t_.canvas : t_.ink,
                        .face = Face::kMono,
                        .anchor = Anchor::kMiddle});
      x += w;
    }
    const float now = std::min(w_, minute * static_cast<float>(c_.lecture.seconds()) / 60.0f);
    s_.list().line({x_ + now, y - 5}, {x_ + now, y + 23}, {.stroke = t_.accent, .width = 2.4f});
    return y + 30;
  }

  PanelContext& c_;
  Surface& s_;
  const scene::Theme& t_;
  float x_, w_;
};

// A column that scrolls if it must.
template <class Fill>
void column(PanelContext& c, const char* id, const scene::Box& box, Fill fill) {
  Pane s(c.gui, id, box, c.gui.theme->panel, true);
  constexpr float kMargin = 20;
  Notes notes(c, s, kMargin, s.w() - 2 * kMargin);
  s.content(fill(notes, s) + 12);
}

}  // namespace

void draw_notes_pane(PanelContext& c, const scene::Box& box) {
  column(c, "###notes", box, [](Notes& notes, Surface&) {
    float y = notes.saying(6, 18);
    y = notes.hands(y);
    y = notes.next(y);
    y = notes.time(y);
    y = notes.safe(y);
    return notes.wall(y);
  });
}

void draw_notes(PanelContext& c) {
  const scene::Box& all = c.layout.notes;
  const float left = c.layout.stage.w;
  const float rest = all.w - left, right = rest > 900 ? 0.42f * rest : 0.0f;
  draw_stage(c);
  if (c.layout.has_logs) draw_story_logs(c, c.layout.logs);
  const float below = (c.layout.has_logs ? c.layout.logs : c.layout.stage).bottom();
  column(c, "###notes_safe", {all.x, below, left, all.bottom() - below},
         [](Notes& notes, Surface&) { return notes.safe(notes.wall(0)); });
  const scene::Box middle{all.x + left, all.y, rest - right, all.h};
  column(c, "###notes", middle, [&](Notes& notes, Surface& s) {
    const float y = notes.saying(10, s.w() > 520 ? 24.0f : 18.0f) + 8;
    if (right > 0) return notes.next(y);
    return notes.time(notes.next(notes.hands(y)));
  });
  if (right == 0) return;
  column(c, "###notes_time", {middle.right(), all.y, right, all.h},
         [](Notes& notes, Surface&) { return notes.hands(notes.time(6)); });
}

}  // namespace ui
