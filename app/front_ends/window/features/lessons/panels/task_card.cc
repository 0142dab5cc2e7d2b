#include "app/front_ends/window/features/lessons/panels/task_card.h"

#include <string>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

using State = lesson::Offer::State;

bool has_open_task(const LessonRun& run) {
  return run.walk().waits() == lesson::Waits::kGoal && !run.walk().attempt()->has_reached_goal();
}

void add_buttons(PanelContext& c, Column& card, const LessonRun& run) {
  const lesson::Attempt& attempt = *run.walk().attempt();
  const lesson::Task& task = attempt.task();
  // The buttons keep their places while a move plays.
  const std::size_t made = run.movement ? run.movement->made : attempt.made();
  for (lesson::Offer offer : lesson::offers_of(task, made, run.hint_shown)) {
    // The later moves could tell how the task ends.
    if (run.walk().sentence() != nullptr && offer.state == State::kLater) continue;
    if (offer.can_be_pressed() && (run.movement || attempt.is_out_of_reach()))
      offer.state = State::kLater;
    card.gap(Gap::kMedium);
    card.line({drawing::move_button("lesson.move:" + std::to_string(offer.move + 1),
                                    task.moves[offer.move].label.text(), offer.state,
                                    GuideType(c).remark.size, once(c, PressMove{offer.move}))});
  }
}

// Says what the student's own commands have brought.
void add_standing(PanelContext& c, Column& card, const lesson::Attempt& attempt) {
  const GuideType type(c);
  card.gap(Gap::kMedium);
  if (attempt.has_reached_goal() && attempt.has_own_commands())
    card.text(lesson::own_run_words(), type.note);
  if (!attempt.can_step_back()) return;
  if (attempt.is_out_of_reach()) {
    card.text(lesson::out_of_reach_words(), bold(colored(type.remark, card.theme().ink)));
  } else if (attempt.has_own_commands()) {
    card.text(tr("That has not reached the goal yet."), type.remark);
  }
  card.flow(
      {piece::button(
          "lesson.move_back",
          {.label = tr("One move back"),
           .kind = attempt.is_out_of_reach() ? ButtonKind::kPrimary : ButtonKind::kPlain,
           .tip = {tr("Take the last move back"), tr("What you did is kept as a branch."), ""}},
          once(c, action::kLessonMoveBack))},
      Gap::kSmall);
}

}  // namespace

std::vector<lesson::Offer> open_offers(const LessonRun& run) {
  if (!has_open_task(run) || run.movement || run.walk().attempt()->is_out_of_reach()) return {};
  const lesson::Attempt& attempt = *run.walk().attempt();
  return lesson::offers_of(attempt.task(), attempt.made(), run.hint_shown);
}

bool asks_for_own_commands(const LessonRun& run) {
  return has_open_task(run) && run.walk().attempt()->task().buttons == lesson::Buttons::kAfterHint;
}

void add_task_card(PanelContext& c, Column& column, const LessonRun& run) {
  const lesson::Walkthrough& walk = run.walk();
  const lesson::Attempt& attempt = *walk.attempt();
  const scene::Theme& t = column.theme();
  const GuideType type(c);
  const bool reached = run.movement ? run.movement->goal : run.has_reached_goal();
  const std::string state = !reached            ? tr("not yet")
                            : walk.goal_shown() ? tr("shown")
                                                : tr("reached");
  column.gap(Gap::kLarge);
  column.card({.fill = t.raised, .stroke = t.divider}, [&](Column& card) {
    card.line({piece::label(tr("Goal"), bold(type.note)), piece::fill(),
               reached ? piece::icon(scene::Icon::kCheck, t.ink) : drawing::radio_button(false),
               piece::label(state, colored(type.note, reached ? t.ink : t.ink2))});
    card.gap(Gap::kSmall);
    add_text(card, lesson::goal_sentence(*walk.shown_step().goal(), attempt.task()),
             bold(type.prose));
    if (!reached) add_buttons(c, card, run);
    if (!run.movement) add_standing(c, card, attempt);
    if (!asks_for_own_commands(run) || run.movement) return;
    card.gap(Gap::kMedium);
    card.between(
        {},
        [&](Column& left) {
          left.text(tr("Click a node or a message, or type a command."), type.note);
        },
        {piece::button("lesson.console", {.label = tr("Console")}, c.sends(action::kPropose))});
  });
  column.gap(Gap::kMedium);
}

}  // namespace ui
