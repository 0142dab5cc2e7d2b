// The edits of a document's questions and tasks.
#include <algorithm>

#include "app/simulation/scenario/print.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/document.h"

namespace story {
namespace {

using words::tr;

bool lacks_words(const Proposal& proposal) {
  const auto blank = [](const Option& one) { return lesson::trimmed(one.text).empty(); };
  return lesson::trimmed(proposal.question).empty() ||
         std::any_of(proposal.options.begin(), proposal.options.end(), blank);
}

std::string task_words(const std::string& command) {
  return tr("Your turn: give the command “{1}”.", command);
}

std::string console_words() { return tr("Press **/** to type a command."); }

}  // namespace

Result<std::vector<Proposal>> Document::proposals_after(std::size_t step) {
  RAFT_TRY(check_run());
  Span span{played_->span_of(step).to, played_->span_of(step).to};
  // A question is decided by the first block of commands after it.
  if (step + 1 < steps()) {
    const std::vector<lesson::Part>& parts = played_->lesson.steps[step + 1].parts;
    const auto first = std::find_if(parts.begin(), parts.end(), [](const lesson::Part& part) {
      return std::holds_alternative<lesson::Commands>(part);
    });
    if (first != parts.end())
      span.to = played_->parts[step + 1][static_cast<std::size_t>(first - parts.begin()) + 1];
  }
  RAFT_TRY_ASSIGN(const std::vector<Question> offered, questions_of(*played_, span));
  std::vector<Proposal> found;
  for (const Question& question : offered) {
    Proposal proposal = proposal_of(question);
    // A teacher may have changed the words, but not the conditions.
    const std::string& holds = proposal.options.front().holds;
    const std::string sign = (holds.empty() ? question_line(proposal) : "holds: " + holds) + "\n";
    const std::vector<Piece>& pieces = source_.steps()[step].pieces;
    const bool asked = std::any_of(pieces.begin(), pieces.end(), [&](const Piece& piece) {
      return piece.info == "predict" && piece.text.find(sign) != std::string::npos;
    });
    if (!asked) found.push_back(std::move(proposal));
  }
  return found;
}

Status Document::ask(std::size_t step, const Proposal& proposal) {
  if (lacks_words(proposal))
    return refused(tr("The question and each of its options need a text."));
  // A question about the present goes first, because its block would decide the open ones.
  const SourceStep& source = source_.steps()[step];
  std::size_t line = source.end;
  while (line > source.heading.end &&
         lesson::trimmed(source_.lines(line - 1, line).front()).empty())
    --line;
  for (auto piece = source.pieces.rbegin();
       !proposal.decided_by.empty() && piece != source.pieces.rend() && !piece->plays(); ++piece) {
    if (piece->asks()) line = source_.removal(*piece).line;
  }
  std::vector<Change> changes = {{line, line, question_lines(proposal)}};
  // The last sentence of a drafted text may give the answer away.
  if (played() != nullptr) {
    RAFT_TRY_ASSIGN(const Told told, tell(*played_, played_->span_of(step)));
    const bool spoils = told.hint != Hint::kWhyItWaits || !proposal.decided_by.empty();
    if (spoils && drafted(step).text) {
      for (Change& one : text_changes(step, told.discreet.text()))
        changes.push_back(std::move(one));
    }
  }
  return change(std::move(changes));
}

Proposal Document::question(std::size_t step, std::size_t question) const {
  const lesson::Predict& asked =
      *lesson::parts_of<lesson::Predict>(played_->lesson.steps[step])[question];
  Proposal words{.question = lesson::plain(asked.question)};
  for (const lesson::Choice& choice : asked.choices) {
    words.options.push_back({lesson::plain(choice.text), lesson::plain(choice.comment),
                             choice.marked, choice.holds ? scenario::print(*choice.holds) : ""});
  }
  return words;
}

Status Document::reword(std::size_t step, std::size_t question, const Proposal& reworded) {
  RAFT_TRY(check_run());
  if (lacks_words(reworded))
    return refused(tr("The question and each of its options need a text."));
  const lesson::Predict& asked =
      *lesson::parts_of<lesson::Predict>(played_->lesson.steps[step])[question];
  const Proposal old = this->question(step, question);
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  const auto block = std::find_if(pieces.begin(), pieces.end(),
                                  [&](const Piece& piece) { return piece.line == asked.line; });
  if (block == pieces.end()) return Error{Code::kNotFound, tr("The step has no such question.")};
  std::vector<Change> changes;
  if (reworded.question != old.question) {
    std::vector<std::string> head = {question_line(reworded)};
    if (!asked.stored.empty()) head.emplace_back("stored:");
    for (const std::uint64_t number : asked.stored) head.back() += " " + std::to_string(number);
    changes.push_back({asked.line + 1, asked.choices.front().line, std::move(head)});
  }
  for (std::size_t i = 0; i < asked.choices.size(); ++i) {
    const Option& option = reworded.options[i];
    if (option.text == old.options[i].text && option.comment == old.options[i].comment) continue;
    const bool last = i + 1 == asked.choices.size();
    changes.push_back({asked.choices[i].line,
                       last ? block->end - 1 : asked.choices[i + 1].line,
                       {option_line(option)}});
  }
  return change(std::move(changes));
}

Status Document::remove_question(std::size_t step, std::size_t question) {
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  std::vector<Change> changes;
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    if (pieces[i].asks()) changes.push_back(source_.removal(pieces[i]));
    if (pieces[i].info != "predict") continue;
    if (question-- > 0) {
      changes.clear();
      continue;
    }
    const bool own_block = i + 1 < pieces.size() && pieces[i + 1].info == "raft" &&
                           pieces[i + 1].text.starts_with("expect not committed") &&
                           pieces[i + 1].end == pieces[i + 1].line + 3;
    if (own_block) changes.push_back(source_.removal(pieces[i + 1]));
    return change(std::move(changes));
  }
  return Error{Code::kNotFound, tr("The step has no such question.")};
}

Status Document::make_task(std::size_t step, const Task& task) {
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  const auto block = std::find_if(pieces.begin(), pieces.end(), [&](const Piece& piece) {
    return piece.info == "raft" && piece.line < task.line && task.line < piece.end;
  });
  if (block == pieces.end()) return Error{Code::kNotFound, tr("The step has no such command.")};
  const std::string opening = source_.lines(block->line, block->line + 1).front();
  const std::string closing = source_.lines(block->end - 1, block->end).front();
  // A block before the task decides an open question, so mere waiting goes into the task.
  RAFT_TRY(check_run());
  // The header's lines are no statements, and must stay in a block of their own.
  const auto all = lesson::parts_of<lesson::Commands>(played_->lesson.steps);
  const bool first =
      all.front()->line != block->line &&
      std::none_of(played_->statements.upper_bound(block->line),
                   played_->statements.lower_bound(task.line), [](const auto& one) {
                     return std::holds_alternative<sim::Command>(one.second.statement.what);
                   });
  Lines begin = first ? Lines{} : Lines{closing, ""};
  begin.insert(begin.end(), {as_markdown(task_words(task.command)), "", "```raft window",
                             console_words(), "```", "", opening + " do"});
  return change(
      {{first ? block->line : task.line, first ? block->line + 1 : task.line, std::move(begin)},
       {block->end, block->end, {"", "```goal", task.goal, "```"}}});
}

Status Document::remove_task(std::size_t step) {
  const Piece *goal = find_block(step, "goal"), *commands = find_block(step, "raft do");
  if (goal == nullptr || commands == nullptr)
    return refused(tr("The task has no commands that the lesson could play instead."));
  std::string opening = source_.lines(commands->line, commands->line + 1).front();
  opening.erase(opening.rfind("raft") + std::string_view("raft").size());
  std::vector<Change> changes = {source_.removal(*goal),
                                 {commands->line, commands->line + 1, {opening}}};
  for (const Piece& piece : source_.steps()[step].pieces) {
    const std::vector<std::string_view> lines = lesson::lines_of(commands->text);
    const auto asks_for = [&](std::string_view line) {
      return piece.text == task_words(std::string(lesson::trimmed(line)));
    };
    if (piece.info == "hint" || lesson::trimmed(piece.text) == console_words() ||
        std::any_of(lines.begin(), lines.end(), asks_for))
      changes.push_back(source_.removal(piece));
  }
  return change(std::move(changes));
}

}  // namespace story
