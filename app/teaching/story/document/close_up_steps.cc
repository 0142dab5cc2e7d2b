#include "app/teaching/story/document/close_up_steps.h"

#include <utility>

#include "app/presenting/for_class/subject.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/outline/moving.h"
#include "app/teaching/story/document/document.h"

namespace story {
namespace {

// Slides of text may stand between a step and its close-up.
std::optional<std::size_t> close_up_after(const Played& played, std::size_t step) {
  ++step;
  while (step < played.parts.size() && is_text_slide(played, step)) ++step;
  return step < played.parts.size() && close_look_of(played, step) ? std::optional(step)
                                                                   : std::nullopt;
}

}  // namespace

std::optional<CloseLook> close_look_of(const Played& played, std::size_t step) {
  const lesson::Step& own = played.lesson.steps[step];
  const auto focuses = lesson::parts_of<lesson::Focus>(own);
  if (step == 0 || focuses.size() != 1 || own.goal() != nullptr ||
      !lesson::parts_of<lesson::Commands>(own).empty())
    return std::nullopt;
  const lesson::Focus& focus = *focuses.front();
  if (is_text_slide(played, step)) return std::nullopt;
  if (const std::uint64_t message = lesson::recalled_message(focus); message != 0)
    return CloseLook{.message = message};
  if (!lesson::opens_node(focus) || focus.items.front().kind != lesson::FocusKind::kNode)
    return std::nullopt;
  return CloseLook{.node = focus.items.front().node};
}

bool is_text_slide(const Played& played, std::size_t step) {
  const lesson::Step& own = played.lesson.steps[step];
  const auto focuses = lesson::parts_of<lesson::Focus>(own);
  return !focuses.empty() && presenting::shows_value(*focuses.front(), "text") &&
         lesson::parts_of<lesson::Commands>(own).empty();
}

std::optional<std::uint64_t> decision_of_step(const Played& played, std::size_t step) {
  const auto focuses = lesson::parts_of<lesson::Focus>(played.lesson.steps[step]);
  return focuses.empty() ? std::nullopt : lesson::shown_decision(*focuses.front());
}

Result<Told> tell_step(Played& played, std::size_t step, const Span& span) {
  const std::optional<CloseLook> look = close_look_of(played, step);
  if (look) return tell_close_up(played, span.to, *look);
  return tell(played, span,
              span == played.span_of(step) ? decision_of_step(played, step) : std::nullopt);
}

std::size_t step_before_close_ups(const Played& played, std::size_t step) {
  while (step > 0 && (close_look_of(played, step) || is_text_slide(played, step))) --step;
  return step;
}

std::size_t step_after_close_ups(const Played& played, std::size_t step) {
  ++step;
  while (step + 1 < played.parts.size() &&
         (close_look_of(played, step) || is_text_slide(played, step)))
    ++step;
  return step;
}

std::vector<const Piece*> closing_questions(const SourceStep& step) {
  std::vector<const Piece*> found;
  for (const Piece& piece : step.pieces) {
    // The notes of a question and of its answer stay with it.
    if (piece.asks() || (!found.empty() && piece.info.starts_with("raft notes "))) {
      found.push_back(&piece);
    } else if (piece.info != "raft notes") {
      found.clear();
    }
  }
  return found;
}

Status Document::add_close_up(std::size_t step, const sim::Position& at, const CloseLook& look) {
  RAFT_TRY(check_run());
  return as_one_edit([&]() -> Status {
    // A message's close-up can look back, but a node's shows the present. Slides of the teacher's
    // own stay together, and so does a task.
    if (look.message == 0 && played_->span_of(step).surrounds(at) &&
        find_block(step, "raft wall") == nullptr && find_block(step, "goal") == nullptr)
      RAFT_TRY(split(at));
    RAFT_TRY_ASSIGN(const Told told, tell_close_up(*played_, played_->span_of(step).to, look));
    if (told.title.empty())
      return refused(words::tr("A close-up would have nothing to show here."));
    if (step + 1 < steps() && close_look_of(*played_, step + 1) && focus_of(step + 1) == told.focus)
      return ok();
    Lines lines = {"", "## " + as_markdown(told.title.text()), "", "```focus", told.focus, "```"};
    append(lines, paragraph_lines(told.text().text()));
    if (!told.notes.empty())
      append(lines, Lines{"", "```raft notes", as_markdown(told.notes.text()), "```"});
    return add_step_after(step, std::move(lines));
  });
}

// No slide may come between a question and its answer.
Status Document::add_step_after(std::size_t step, Lines lines) {
  std::vector<Change> changes;
  for (const Piece* block : closing_questions(source_.steps()[step])) {
    changes.push_back(source_.removal(*block));
    lines.emplace_back();
    append(lines, source_.lines(block->line, block->end));
  }
  const std::size_t end = source_.end_of_words(step);
  changes.push_back({end, end, std::move(lines)});
  return change_steps(std::move(changes), pictured() + (pictured() > step ? 1 : 0));
}

Status Document::add_text_slide(std::size_t place) {
  RAFT_TRY(check_run());
  // A question that moves here keeps its picture.
  std::string focus = place == 0 ? "" : focus_of(step_before_close_ups(*played_, place - 1));
  if (focus.find("show text") == std::string::npos)
    focus += focus.empty() ? "show text" : ", show text";
  Lines lines = {"## " + as_markdown(words::tr("New slide")), "", "```focus", focus, "```"};
  lines.emplace(place == 0 ? lines.end() : lines.begin());
  if (place > 0) return add_step_after(place - 1, std::move(lines));
  const std::size_t line = source_.steps().front().heading.line;
  return change_steps({{line, line, std::move(lines)}}, pictured() + 1);
}

bool Document::has_close_up(std::size_t step) const {
  return played() != nullptr && close_up_after(*played_, step).has_value();
}

Status Document::set_close_up(std::size_t step, bool on) {
  RAFT_TRY(check_run());
  if (on == has_close_up(step)) return ok();
  if (!on) return remove(*close_up_after(*played_, step));
  const Span span = played_->span_of(step);
  RAFT_TRY_ASSIGN(const Told told, tell(*played_, span, decision_of_step(*played_, step)));
  const std::vector<Decided> all = decided_in(*played_, span, [&told](const Decided& one) {
    return one.id.event == told.event && !is_loss(one);
  });
  const auto look = all.empty()
                        ? std::nullopt
                        : look_into(*std::max_element(all.begin(), all.end(), has_lower_rank));
  if (!look) return refused(words::tr("A close-up would have nothing to show here."));
  return add_close_up(step, span.to, *look);
}

}  // namespace story
