// The lesson screen, for lessons and puzzles: a header, the class picture, and the text beside it.
// Also the bar that leads back to it from All tools.
#include <string>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/simulation/cluster/dialect.h"
#include "app/teaching/puzzle/standing.h"

namespace ui {
namespace {

// What the header says of the open lesson or puzzle.
struct GuideHead {
  std::string number, title, progress, about_closing;
  Piece bars;
  Action close;
};

GuideHead guide_head(PanelContext& c) {
  if (c.puzzle != nullptr) {
    const puzzle::Game& game = c.puzzle->game();
    return {c.puzzle->number(),
            game.puzzle().title,
            tr("{1}, the fewest are {2}", puzzle::count_words(game.count()), game.puzzle().fewest),
            "",
            drawing::puzzle_steps(game.count(), game.puzzle().fewest),
            action::kPuzzleClose};
  }
  const lesson::Walkthrough& walk = c.lesson->walk();
  return {c.lesson->number(),
          walk.lesson().title,
          tr("step {1} of {2}", walk.step() + 1, walk.lesson().steps.size()),
          c.lesson->is_on_trial() ? "" : tr("Your step and your answers are kept."),
          drawing::lesson_steps(walk, c.part<Learning>().has_finished(c.lesson->path()),
                                [&c](std::size_t step) { c.out.emplace_back(GoToStep{step}); }),
          action::kLessonClose};
}

// Esc does not do what the cross does, because one press too many would end a lesson.
void draw_guide_header(PanelContext& c) {
  const scene::Theme& t = *c.gui.theme;
  const GuideHead head = guide_head(c);
  const scene::Style plain{.size = 16, .color = t.ink2}, small{.size = 15, .color = t.ink2};
  const auto unless_narrow = [&c](Piece piece) { return c.layout.narrow ? piece::none() : piece; };
  // The picture has a badge for figure 2.
  const Piece dialect =
      c.view.config.is_figure_2()
          ? piece::none()
          : piece::label(sim::dialect_words(c.view.config.dialect()).text(), small);
  Pane s(c.gui, "###guide_header", c.layout.header, t.panel);
  s.list().rect({.y = s.h() - t.line, .w = s.w(), .h = t.line}, {}, {.fill = t.divider});
  draw_centred(s, length(c.layout.narrow ? Gap::kMedium : Gap::kLarge), [&](Column& column) {
    column.line(
        {piece::touchable("guide.list", drawing::course_button(c.layout.narrow ? "" : tr("Course")),
                          {tr(info(action::kLessons).what)}, c.sends(action::kLessons)),
         unless_narrow(piece::space(Gap::kTight)), unless_narrow(piece::label(head.number, plain)),
         piece::text(head.title, bold(colored(plain, t.ink))), unless_narrow(dialect),
         piece::fill(), unless_narrow(piece::exactly(Share::kFifth, head.bars)),
         unless_narrow(piece::space(Gap::kSmall)), piece::label(head.progress, small),
         unless_narrow(piece::fill()),
         piece::button(
             "guide.tools",
             {.label = tr("All tools"),
              .kind = ButtonKind::kQuiet,
              .tip = {tr(info(action::kAllTools).what), tr(info(action::kAllTools).more), ""}},
             c.sends(action::kAllTools)),
         piece::touchable("guide.close", piece::icon(scene::Icon::kCross, t.ink2),
                          {tr(info(head.close).what), head.about_closing, ""},
                          c.sends(head.close))});
  });
}

}  // namespace

void draw_guide_screen(PanelContext& c) {
  const Layout& l = c.layout;
  draw_guide_header(c);
  if (c.lesson != nullptr && c.lesson->focuses_on("sequence")) {
    draw_stage(c);
  } else {
    draw_guide_picture(c);
  }
  if (l.has_pane) {
    draw_page(c, *c.lesson->focused_page(), l.pane);
    const Pane edge(c.gui, "###pane_edge", {l.pane.x, l.pane.y, 1, l.pane.h}, c.gui.theme->divider);
  }
  c.puzzle != nullptr ? draw_puzzle(c, *c.puzzle) : draw_lesson(c, *c.lesson);
  if (l.time.h > 0) draw_time(c);
  if (l.console.h > 0) {
    Pane s(c.gui, "###guide_console", l.console, c.gui.theme->canvas, false, true);
    constexpr float kField = 32, kAround = length(Gap::kMedium);
    draw_console(c, s, {kAround, s.h() - kField - kAround, s.w() - kAround - kAround, kField});
  }
  draw_floating_notice(c);
}

void draw_lesson_bar(PanelContext& c) {
  const GuideHead head = guide_head(c);
  std::string remark = tr("Nothing that you do here changes the lesson.");
  if (c.puzzle != nullptr) {
    const std::vector<lesson::Block>& task = c.puzzle->game().puzzle().task;
    remark = task.empty() ? head.title : tr("Goal: {1}", lesson::plain(task.front().text));
  } else if (const lesson::Walkthrough& walk = c.lesson->walk();
             walk.waits() == lesson::Waits::kGoal) {
    const std::string goal =
        lesson::plain(lesson::goal_sentence(*walk.shown_step().goal(), walk.attempt()->task()));
    remark = c.lesson->has_reached_goal() ? tr("Goal reached: {1}", goal) : tr("Goal: {1}", goal);
  }
  const std::string back =
      c.puzzle != nullptr ? tr("Back to the puzzle") : tr("Back to the lesson");
  const auto content = [&](Column& column) {
    column.line({piece::button("lesson.bar", {.label = back, .kind = ButtonKind::kPrimary},
                               c.sends(action::kAllTools)),
                 piece::space(Gap::kSmall),
                 c.layout.narrow ? piece::none() : piece::label(head.number, column.type().heading),
                 piece::text(remark, column.type().body)});
  };
  show_guide_strip(c, c.layout.lesson_bar, {"###lesson_bar", c.gui.theme->select, content});
}

}  // namespace ui
