// The edits of a document's words.
#include "app/teaching/story/document.h"

#include <algorithm>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/way_in.h"

namespace story {
namespace {

using words::tr;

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
  if (has_errors()) return;
  for (const std::string& error : wrong_properties(*played_)) add_problem(error, false);
  if (!played_->lesson.way_in) return;
  if (const Result<WayIn> way = find_way_in(played_->lesson, played_->session); !way)
    add_problem(way.error().message, false);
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

void Document::restore(std::vector<std::string>& from, std::vector<std::string>& to) {
  to.push_back(text());
  read(std::move(from.back()));
  from.pop_back();
}

Status Document::undo() {
  if (undo_.empty()) return refused(tr("Nothing to undo"));
  restore(undo_, redo_);
  return ok();
}

Status Document::redo() {
  if (redo_.empty()) return refused(tr("Nothing to redo"));
  restore(redo_, undo_);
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
    if (piece.asks()) break;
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
      for (; old[next] != *same; ++next) changes.push_back(source_.removal(*old[next]));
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
  for (; next < old.size(); ++next) changes.push_back(source_.removal(*old[next]));
  return changes;
}

Status Document::set_text_of(std::size_t step, const std::string& text) {
  return change(text_changes(step, text));
}

Status Document::set_block(std::size_t step, const std::string& info, const Lines& lines) {
  if (const Piece* old = find_block(step, info))
    return change(
        {lines.empty() ? source_.removal(*old) : Change{old->line + 1, old->end - 1, lines}});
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

}  // namespace story
