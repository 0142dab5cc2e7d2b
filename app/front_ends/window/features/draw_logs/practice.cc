// A problem of Practice: the logs at the left or above, and the question with its options.
#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/teaching/exercises/sheets.h"

namespace ui {
namespace {

void add_practice_head(PanelContext& c, Column& page, const exercises::Practice& practice) {
  const Piece close =
      piece::button("practice.close", {.label = tr("Close"), .kind = ButtonKind::kQuiet},
                    c.sends(CloseProblem{}));
  if (practice.level() == 0) {
    page.line({piece::label(tr("Drawn logs"), page.type().subtitle), piece::fill(), close});
    return;
  }
  const progress::Practised sum =
      progress::practised(c.part<Learning>().memory().learnt().practice, "", practice.level());
  page.line({piece::label(tr("Practice"), page.type().subtitle), piece::fill(), close});
  Pieces levels{piece::label(tr("Level"), page.type().small)};
  for (std::uint64_t level = 1; level <= exercises::kLevels; ++level) {
    levels.push_back(
        drawing::chip("practice.level:" + std::to_string(level),
                      {.label = " " + std::to_string(level) + " ",
                       .kind = level == practice.level() ? ButtonKind::kChosen : ButtonKind::kPlain,
                       .tip = {exercises::level_words(level).text()}},
                      c.sends(Practise{level})));
  }
  levels.push_back(piece::fill());
  levels.push_back(piece::text(tr("{1} of {2} right", sum.right, sum.answered), page.type().small));
  page.line(levels);
}

void add_option(PanelContext& c, Column& page, const exercises::Practice& practice,
                std::size_t option) {
  const scene::Theme& t = page.theme();
  const exercises::Problem& problem = practice.problem();
  const bool right = practice.decided() && option == problem.right,
             wrong = !right && practice.chosen() == option;
  const scene::Color ink = wrong ? t.danger : right || !practice.decided() ? t.ink : t.ink3;
  const Piece mark = right   ? piece::icon(scene::Icon::kCheck, ink)
                     : wrong ? piece::icon(scene::Icon::kCross, ink)
                             : piece::none();
  page.gap(Gap::kSmall);
  const Touch touch = page.tile(
      practice.decided() ? "" : "practice.option:" + exercises::letter(option),
      {.chosen = right, .paint = {.stroke = wrong ? t.danger : t.divider}}, [&](Column& row) {
        row.between(
            {piece::label(exercises::letter(option), colored(row.type().heading, ink), "W")},
            [&](Column& middle) {
              middle.text(problem.options[option].text.text(), colored(middle.type().body, ink));
            },
            {mark});
      });
  if (touch.clicked) c.out.emplace_back(AnswerProblem{option});
}

void add_problem(PanelContext& c, Column& page) {
  const exercises::Practice& practice = *c.part<SettingUp>().practice();
  add_practice_head(c, page, practice);
  page.rule();
  page.text(practice.problem().question.text(),
            c.layout.tabbed ? page.type().heading : page.type().subtitle);
  for (std::size_t option = 0; option < practice.problem().options.size(); ++option)
    add_option(c, page, practice, option);
  if (!practice.decided()) {
    page.paragraph(exercises::legend().text(), page.type().faint);
    page.flow({piece::button("practice.reveal",
                             {.label = tr("Show the answer"), .kind = ButtonKind::kQuiet},
                             c.sends(AnswerProblem{}))});
    return;
  }
  const bool wrong = practice.chosen() && !practice.is_right();
  page.gap(Gap::kMedium);
  page.text(practice.verdict().text(),
            colored(page.type().heading, wrong ? page.theme().danger : page.theme().ink));
  page.text(practice.explanation().text(), page.type().soft);
  page.flow({!c.part<SettingUp>().has_deciding_run()
                 ? piece::none()
                 : action_button(c, action::kDecidingRun,
                                 {.key = tr("Space"), .kind = ButtonKind::kPrimary}),
             action_button(
                 c, action::kNextProblem,
                 {.label = practice.level() == 0 ? tr("Back to Draw logs") : "", .key = "Enter"})});
  page.paragraph(c.state.notice, page.type().small);
}

}  // namespace

void draw_practice(PanelContext& c, scene::Box rest, const exercises::Practice& practice) {
  constexpr float kWidest = 460, kShareOfLogs = 0.36F;
  scene::Box logs = rest;
  if (c.layout.narrow) {
    logs = cut_top(rest, kShareOfLogs * rest.h);
  } else {
    logs.w -= std::min(kWidest, rest.w / 2);
    rest = {logs.right(), rest.y, rest.w - logs.w, rest.h};
  }
  drawing::draw_logs_picture(c, logs, log_drawings::logs_of(practice));
  draw_scrolling(c, "practice", rest, add_problem);
}

}  // namespace ui
