#include "app/explaining/script/mark_lines.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/explaining/script/edits.h"
#include "app/explaining/script/written_line.h"
#include "app/simulation/scenario/print.h"

namespace script {
namespace {

std::optional<session::Mark> mark_made_by(const scenario::Statement& statement,
                                          const sim::Position& at) {
  if (const auto* bookmark = std::get_if<scenario::Bookmark>(&statement.what))
    return session::Mark{session::MarkKind::kBookmark, at, bookmark->text};
  if (const auto* say = std::get_if<scenario::Say>(&statement.what))
    return session::Mark{session::MarkKind::kNote, at, say->text};
  return std::nullopt;
}

std::string line_for_mark(const session::Mark& mark) {
  return mark.kind == session::MarkKind::kBookmark
             ? scenario::print({scenario::Bookmark{mark.text}, {}})
             : scenario::print({scenario::Say{mark.text}, {}});
}

}  // namespace

std::optional<std::string> with_changed_marks(const Outcome& ran, const session::Session& session) {
  std::vector<session::Mark> unwritten = session.all_marks();
  const WrittenLines old = written_lines(ran.text);
  if (old.size() != ran.run.lines.size()) return std::nullopt;
  WrittenLines kept;
  std::vector<Line> places;
  std::optional<sim::Position> end;
  for (std::size_t i = 0; i < old.size(); ++i) {
    const Line& line = ran.run.lines[i];
    const auto statement = line.to ? first_statement(old[i].text) : std::nullopt;
    if (const auto mark = statement ? mark_made_by(*statement, *line.to) : std::nullopt) {
      const auto found = std::find(unwritten.begin(), unwritten.end(), *mark);
      if (found == unwritten.end()) continue;
      unwritten.erase(found);
    }
    // A removed line may have been all that kept a `set` out of the header.
    if (statement && !end && needs_end_of_header(old[i].text)) {
      kept.push_back({kEndOfHeader});
      places.push_back({LineState::kDone, line.from, line.from});
    }
    kept.push_back(old[i]);
    places.push_back(line);
    if (line.to && line.state != LineState::kFailed) end = line.to;
  }
  std::string text = joined_like(ran.text, kept);
  for (const session::Mark& mark : unwritten) {
    if (mark.kind == session::MarkKind::kExpectation ||
        session::is_before(end.value_or(sim::Position{}), mark.at))
      continue;
    if (auto inserted = insert_lines(text, {places, &session}, mark.at, {line_for_mark(mark)}))
      return std::move(inserted->text);
  }
  return text == ran.text ? std::nullopt : std::optional(std::move(text));
}

}  // namespace script
