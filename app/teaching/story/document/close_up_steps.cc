#include "app/teaching/story/document/close_up_steps.h"

#include <utility>

#include "app/support/words/tr.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/story/document/document.h"

namespace story {

std::optional<CloseLook> close_look_of(const Played& played, std::size_t step) {
  const lesson::Step& own = played.lesson.steps[step];
  const auto focuses = lesson::parts_of<lesson::Focus>(own);
  if (step == 0 || focuses.size() != 1 || own.goal() != nullptr ||
      !lesson::parts_of<lesson::Commands>(own).empty())
    return std::nullopt;
  const lesson::Focus& focus = *focuses.front();
  if (const std::uint64_t message = lesson::recalled_message(focus); message != 0)
    return CloseLook{.message = message, .at_vote = focus.items.back().panel == "vote"};
  if (!lesson::opens_node(focus) || focus.items.front().kind != lesson::FocusKind::kNode)
    return std::nullopt;
  return CloseLook{.node = focus.items.front().node};
}

std::size_t step_before_close_ups(const Played& played, std::size_t step) {
  while (close_look_of(played, step)) --step;
  return step;
}

std::size_t step_after_close_ups(const Played& played, std::size_t step) {
  ++step;
  while (step + 1 < played.parts.size() && close_look_of(played, step)) ++step;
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
    RAFT_TRY_ASSIGN(const Told told, tell_any_close_up(*played_, played_->span_of(step).to, look));
    if (told.title.empty())
      return refused(words::tr("A close-up would have nothing to show here."));
    if (step + 1 < steps() && close_look_of(*played_, step + 1) && focus_of(step + 1) == told.focus)
      return ok();
    Lines lines = {"", "## " + as_markdown(told.title.text()), "", "```focus", told.focus, "```"};
    const auto add = [&lines](const Lines& more) {
      lines.insert(lines.end(), more.begin(), more.end());
    };
    add(paragraph_lines(told.text().text()));
    if (!told.notes.empty()) add({"", "```raft notes", as_markdown(told.notes.text()), "```"});
    // No slide may come between a question and its answer.
    std::vector<Change> changes;
    for (const Piece* block : closing_questions(source_.steps()[step])) {
      changes.push_back(source_.removal(*block));
      lines.emplace_back();
      add(source_.lines(block->line, block->end));
    }
    const std::size_t end = source_.end_of_words(step);
    changes.push_back({end, end, std::move(lines)});
    return change_steps(std::move(changes), pictured() + (pictured() > step ? 1 : 0));
  });
}

}  // namespace story
