// The edits of a document's words and questions.
#include "app/teaching/story/document.h"

#include <algorithm>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"

namespace story {
namespace {

using words::tr;

bool is_question(const Piece& piece) { return piece.info == "cover" || piece.info == "predict"; }

// Removes the piece, and the empty line before it.
Change removal(const Source& source, const Piece& piece) {
  const bool gap = lesson::trimmed(source.lines(piece.line - 1, piece.line).front()).empty();
  return {piece.line - (gap ? 1 : 0), piece.end};
}

}  // namespace

Document::Document(std::string text, std::string file, session::DiskImages images)
    : file_(std::move(file)), images_(std::move(images)), source_("") {
  read(std::move(text));
}

void Document::read(std::string text) {
  source_ = Source(std::move(text));
  problems_.clear();
  played_.reset();
  lesson::Parsed parsed = lesson::parse_lesson(source_.text(), file_);
  for (const std::string& error : parsed.errors) add_problem(error, false);
  if (!parsed.lesson) return;
  Result<Played> played = play(*std::move(parsed.lesson), images_);
  if (!played) return add_problem(played.error().message, false);
  played_ = std::make_unique<Played>(*std::move(played));
  for (const std::string& error : played_->checked.errors) add_problem(error, false);
  for (const std::string& note : played_->checked.notes) add_problem(note, true);
}

// The message begins with "FILE:LINE:".
void Document::add_problem(const std::string& message, bool warning) {
  Problem problem{std::nullopt, message, warning};
  const std::string rest = message.starts_with(file_ + ":") ? message.substr(file_.size() + 1) : "";
  if (const auto line = scenario::to_number(rest.substr(0, rest.find(':')))) {
    problem.text = tr("Line {1}: {2}", *line, rest.substr(rest.find(' ') + 1));
    for (std::size_t step = 0; step < steps(); ++step) {
      if (source_.steps()[step].heading.line <= *line) problem.step = step;
    }
  }
  problems_.push_back(std::move(problem));
}

bool Document::has_errors() const {
  return std::any_of(problems_.begin(), problems_.end(),
                     [](const Problem& problem) { return !problem.warning; });
}

Status Document::change(std::vector<Change> changes) {
  std::string changed = source_.with(std::move(changes));
  if (changed == text()) return ok();
  if (changed.size() > lesson::kMaxLessonBytes) {
    return refused(
        tr("A lesson has at most {1} KiB. Shorten the text.", lesson::kMaxLessonBytes >> 10));
  }
  undo_.push_back(text());
  redo_.clear();
  read(std::move(changed));
  return ok();
}

Status Document::undo() {
  if (undo_.empty()) return refused(tr("Nothing to undo"));
  redo_.push_back(text());
  read(std::move(undo_.back()));
  undo_.pop_back();
  return ok();
}

Status Document::redo() {
  if (redo_.empty()) return refused(tr("Nothing to redo"));
  undo_.push_back(text());
  read(std::move(redo_.back()));
  redo_.pop_back();
  return ok();
}

Status Document::check_run() const {
  if (played() != nullptr) return ok();
  return refused(tr("The lesson does not play to its end. Mend the marked error first."));
}

const std::string& Document::title_of(std::size_t step) const {
  return source_.steps()[step].heading.text;
}

std::string Document::text_of(std::size_t step) const {
  std::string text;
  for (const Piece& piece : source_.steps()[step].pieces) {
    if (!piece.fenced) text += (text.empty() ? "" : "\n") + piece.text;
  }
  return text;
}

const Piece* Document::find_block(std::size_t step, std::string_view info) const {
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  const auto found = std::find_if(pieces.begin(), pieces.end(),
                                  [info](const Piece& piece) { return piece.info == info; });
  return found == pieces.end() ? nullptr : &*found;
}

std::string Document::notes_of(std::size_t step) const {
  const Piece* notes = find_block(step, "raft notes");
  const auto blocks = lesson::parse_markdown(notes == nullptr ? "" : notes->text, file_);
  std::string text;
  for (std::size_t i = 0; blocks && i < blocks->size(); ++i)
    text += (i == 0 ? "" : "\n") + lesson::plain((*blocks)[i].text);
  return text;
}

std::string Document::focus_of(std::size_t step) const {
  const Piece* focus = find_block(step, "focus");
  std::string items(lesson::trimmed(focus == nullptr ? std::string_view() : focus->text));
  std::replace(items.begin(), items.end(), '\n', ',');
  return items;
}

Status Document::set_title(const std::string& title) {
  const std::size_t line = source_.line_of_key("title");
  if (lesson::trimmed(title).empty()) return refused(tr("A title cannot be empty."));
  if (line == 0) return refused(tr("The lesson has no line “title:”. Add it in a text editor."));
  if (title == source_.title()) return ok();
  return change({{line, line + 1, {"title: " + as_value(title)}}});
}

std::vector<Change> Document::title_changes(std::size_t step, const std::string& title) const {
  const Piece& heading = source_.steps()[step].heading;
  if (title == heading.text) return {};
  const bool marked =
      heading.end > heading.line &&
      lesson::trimmed(source_.lines(heading.line, heading.end).front()).starts_with('#');
  Lines lines = {"## " + as_markdown(title)};
  if (heading.end == heading.line) lines.emplace_back();
  return {{heading.line, marked ? heading.line + 1 : heading.end, std::move(lines)}};
}

Status Document::set_title_of(std::size_t step, const std::string& title) {
  if (lesson::trimmed(title).empty()) return refused(tr("A title cannot be empty."));
  return change(title_changes(step, title));
}

std::size_t Document::end_of_prose(std::size_t step) const {
  const SourceStep& source = source_.steps()[step];
  std::size_t end = source.heading.end;
  for (const Piece& piece : source.pieces) {
    if (is_question(piece)) break;
    end = piece.end;
  }
  return end;
}

std::vector<Change> Document::text_changes(std::size_t step, const std::string& text) const {
  std::vector<const Piece*> old;
  for (const Piece& piece : source_.steps()[step].pieces) {
    if (!piece.fenced) old.push_back(&piece);
  }
  std::vector<std::string_view> fresh;
  for (const std::string_view line : lesson::lines_of(text)) {
    if (!lesson::trimmed(line).empty()) fresh.push_back(lesson::trimmed(line));
  }
  std::vector<Change> changes;
  std::size_t next = 0;  // in `old`
  const auto stays = [&](std::size_t paragraph, std::size_t from) {
    return std::find(fresh.begin() + static_cast<std::ptrdiff_t>(from), fresh.end(),
                     old[paragraph]->text) != fresh.end();
  };
  for (std::size_t i = 0; i < fresh.size(); ++i) {
    const auto same = std::find_if(old.begin() + static_cast<std::ptrdiff_t>(next), old.end(),
                                   [&](const Piece* piece) { return piece->text == fresh[i]; });
    if (same != old.end()) {
      for (; old[next] != *same; ++next) changes.push_back(removal(source_, *old[next]));
      ++next;
    } else if (next < old.size() && !stays(next, i)) {
      changes.push_back({old[next]->line, old[next]->end, {as_markdown(fresh[i])}});
      ++next;
    } else if (next == 0 && !old.empty()) {
      changes.push_back({old[0]->line, old[0]->line, {as_markdown(fresh[i]), ""}});
    } else {
      const std::size_t line = old.empty() ? end_of_prose(step) : old[next - 1]->end;
      changes.push_back({line, line, paragraph_lines(fresh[i])});
    }
  }
  for (; next < old.size(); ++next) changes.push_back(removal(source_, *old[next]));
  return changes;
}

Status Document::set_text_of(std::size_t step, const std::string& text) {
  return change(text_changes(step, text));
}

Status Document::set_block(std::size_t step, const std::string& info, const Lines& lines) {
  if (const Piece* old = find_block(step, info))
    return change(
        {lines.empty() ? removal(source_, *old) : Change{old->line + 1, old->end - 1, lines}});
  if (lines.empty()) return ok();
  Lines block = {"", "```" + info};
  block.insert(block.end(), lines.begin(), lines.end());
  block.emplace_back("```");
  return change({{end_of_prose(step), end_of_prose(step), std::move(block)}});
}

Status Document::set_notes_of(std::size_t step, const std::string& notes) {
  if (notes == notes_of(step)) return ok();
  Lines lines = paragraph_lines(notes);
  if (!lines.empty()) lines.erase(lines.begin());
  return set_block(step, "raft notes", lines);
}

Status Document::set_focus_of(std::size_t step, const std::string& focus) {
  return set_block(step, "focus", focus.empty() ? Lines{} : Lines{focus});
}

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
  RAFT_TRY_ASSIGN(std::vector<Proposal> found, proposals(*played_, span));
  std::erase_if(found, [&](const Proposal& proposal) {
    const std::vector<Piece>& pieces = source_.steps()[step].pieces;
    return std::any_of(pieces.begin(), pieces.end(), [&](const Piece& piece) {
      return piece.info == "predict" && piece.text.find("holds: " + proposal.options.front().holds +
                                                        "\n") != std::string::npos;
    });
  });
  return found;
}

Status Document::ask(std::size_t step, const Proposal& proposal) {
  const auto blank = [](const Option& one) { return lesson::trimmed(one.text).empty(); };
  if (lesson::trimmed(proposal.question).empty() ||
      std::any_of(proposal.options.begin(), proposal.options.end(), blank))
    return refused(tr("The question and each of its options need a text."));
  // A question about the present goes first, because its block would decide the open ones.
  const SourceStep& source = source_.steps()[step];
  std::size_t line = source.end;
  while (line > source.heading.end &&
         lesson::trimmed(source_.lines(line - 1, line).front()).empty())
    --line;
  for (auto piece = source.pieces.rbegin();
       !proposal.decided_by.empty() && piece != source.pieces.rend() && !piece->plays(); ++piece) {
    if (is_question(*piece)) line = removal(source_, *piece).line;
  }
  return change({{line, line, question_lines(proposal)}});
}

Status Document::remove_question(std::size_t step, std::size_t question) {
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  std::vector<Change> changes;
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    if (is_question(pieces[i])) changes.push_back(removal(source_, pieces[i]));
    if (pieces[i].info != "predict") continue;
    if (question-- > 0) {
      changes.clear();
      continue;
    }
    const bool own_block = i + 1 < pieces.size() && pieces[i + 1].info == "raft" &&
                           pieces[i + 1].text.starts_with("expect not committed") &&
                           pieces[i + 1].end == pieces[i + 1].line + 3;
    if (own_block) changes.push_back(removal(source_, pieces[i + 1]));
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
  begin.insert(begin.end(),
               {as_markdown(tr("Your turn: do “{1}”, and let time pass.", task.command)), "",
                opening + " do"});
  return change(
      {{first ? block->line : task.line, first ? block->line + 1 : task.line, std::move(begin)},
       {block->end, block->end, {"", "```goal", task.goal, "```"}}});
}

}  // namespace story
