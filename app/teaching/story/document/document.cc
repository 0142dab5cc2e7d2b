// The edits of a document's words.
#include "app/teaching/story/document/document.h"

#include <algorithm>
#include <utility>

#include "app/presenting/way_in.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"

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
  way_in_.reset();
  lesson::Parsed parsed = lesson::parse_lesson(source_.text(), file_);
  for (const std::string& error : parsed.errors) add_problem(error, false);
  if (!parsed.lesson) return;
  Result<Played> played = play(*std::move(parsed.lesson), images_);
  if (!played) return add_problem(played.error().message, false);
  played_ = std::make_unique<Played>(*std::move(played));
  for (const std::string& error : played_->checked.errors) add_problem(error, false);
  for (const std::string& note : played_->checked.notes) add_problem(note, true);
  if (!has_errors()) {
    for (const std::string& error : wrong_properties(*played_)) add_problem(error, false);
  }
  if (!played_->is_whole() || !played_->lesson.way_in) return;
  const auto way = presenting::find_way_in(played_->lesson, played_->session);
  if (!way) return add_problem(way.error().message, false);
  way_in_ = {way->event, way->hit};
}

std::optional<std::uint64_t> Document::way_in_event() const {
  return way_in_ ? std::optional(way_in_->event) : std::nullopt;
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
  return set_text(source_.with(std::move(changes)));
}

Status Document::set_text(std::string text, bool goes_on) {
  if (text == source_.text()) return ok();
  if (text.size() > lesson::kMaxLessonBytes) {
    return refused(
        tr("A lesson has at most {1} KiB. Shorten the text.", lesson::kMaxLessonBytes >> 10));
  }
  const bool did_play = played() != nullptr;
  std::string old = source_.text();
  read(std::move(text));
  if (did_play && played() == nullptr) {
    const std::string why = problems_.empty() ? "" : problems_.front().text;
    read(std::move(old));
    return refused(tr("Nothing has changed, because the lesson would no longer play. {1}", why));
  }
  if (!goes_on) undo_.push_back(std::move(old));
  redo_.clear();
  return ok();
}

void Document::restore(std::vector<std::string>& from, std::vector<std::string>& to) {
  to.push_back(text());
  read(std::move(from.back()));
  from.pop_back();
}

Status Document::as_one_edit(const std::function<Status()>& edits,
                             const std::function<bool()>& stays) {
  std::vector<std::string> redo = redo_;
  const std::size_t before = undo_.size();
  Status done = edits();
  if (undo_.size() == before) return done;
  undo_.resize(before + 1);
  if (done && (!stays || stays())) return done;
  restore(undo_, redo_);
  redo_ = std::move(redo);
  return done;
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

const Piece* Document::find_focus(std::size_t step, std::size_t line) const {
  for (const Piece& piece : source_.steps()[step].pieces) {
    if (piece.info == "focus" && (line == 0 || piece.line == line)) return &piece;
  }
  return nullptr;
}

std::string Document::focus_of(std::size_t step, std::size_t line) const {
  const Piece* focus = find_focus(step, line);
  std::string items(lesson::trimmed(focus == nullptr ? std::string_view() : focus->text));
  std::replace(items.begin(), items.end(), '\n', ',');
  return items;
}

Status Document::set_title(const std::string& title) {
  if (lesson::trimmed(title).empty()) return refused(tr("A title cannot be empty."));
  if (title == source_.title()) return ok();
  return change(source_.with_key("title", as_value(title)));
}

std::vector<Change> Document::title_changes(std::size_t step, const std::string& title) const {
  if (title == title_of(step)) return {};
  return {source_.retitled(step, title)};
}

Status Document::set_title_of(std::size_t step, const std::string& title) {
  if (lesson::trimmed(title).empty()) return refused(tr("A title cannot be empty."));
  return change(title_changes(step, title));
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
      // A table that follows at once would become a part of the paragraph.
      if (old.empty() && line < source_.steps()[step].end &&
          !source_.lines(line, line + 1).front().empty())
        changes.back().lines.emplace_back();
    }
  }
  for (; next < old.size(); ++next) changes.push_back(source_.removal(*old[next]));
  return changes;
}

Status Document::set_text_of(std::size_t step, const std::string& text) {
  return change(text_changes(step, text));
}

Status Document::set_focus_of(std::size_t step, const std::string& focus, std::size_t line) {
  if (const Piece* old = find_focus(step, line)) {
    return change(
        {focus.empty() ? source_.removal(*old) : Change{old->line + 1, old->end - 1, {focus}}});
  }
  if (focus.empty()) return ok();
  std::size_t place = end_of_prose(step);
  for (const Piece& piece : source_.steps()[step].pieces) {
    if (piece.line <= line && line < piece.end) place = piece.end;
  }
  return change({{place, place, {"", "```focus", focus, "```"}}});
}

Status Document::set_ring(std::size_t step, bool ring, std::size_t line) {
  const std::string old = focus_of(step, line);
  std::string focus;
  for (const std::string_view item : lesson::split_at_commas(old)) {
    if (!item.empty() && item != "show ring" && item != "show rows") focus.append(item) += ", ";
  }
  return set_focus_of(step, focus + (ring ? "show ring" : "show rows"), line);
}

}  // namespace story
