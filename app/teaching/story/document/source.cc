#include "app/teaching/story/document/source.h"

#include <algorithm>
#include <utility>

#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/markdown.h"

namespace story {
namespace {

using lesson::BlockKind;
using lesson::trimmed;

std::string one_line(std::string_view text) {
  std::string line(text);
  std::replace_if(
      line.begin(), line.end(), [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
  return scenario::printable(trimmed(line));
}

// Returns "raft do" for any spelling that a lesson accepts.
std::string info_of(const lesson::Block& block) {
  const std::string info = characters::in_small_letters(characters::with_plain_blanks(block.info));
  std::string_view rest = trimmed(info);
  const std::string word(lesson::take_word(rest));
  return rest.empty() ? word : word + " " + std::string(rest);
}

}  // namespace

std::string as_markdown(std::string_view text) {
  constexpr std::string_view kSpecial = "\\`*_[]<>&#~|";
  const std::string line = one_line(text);
  // At the start, these also begin a list, a rule, or the condition of an option.
  const std::size_t digits = line.find_first_not_of("0123456789");
  const bool label = characters::in_small_letters(line).starts_with("holds");
  std::string out;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    const bool begins = (i == 0 && (c == '-' || c == '+' || c == '=')) || (label && c == ':') ||
                        (i == digits && i != 0 && (c == '.' || c == ')'));
    if (begins || kSpecial.find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  // A backslash cannot escape a Chinese colon, which also ends that label.
  if (std::string_view rest = out; characters::take_label(rest, "holds"))
    out.replace(0, 1, "&#" + std::to_string(out.front()) + ";");
  return out;
}

Lines paragraph_lines(std::string_view text) {
  Lines lines;
  for (const std::string_view line : lesson::lines_of(text)) {
    if (!trimmed(line).empty()) lines.insert(lines.end(), {"", as_markdown(line)});
  }
  return lines;
}

std::string as_value(std::string_view text) {
  const std::string line = one_line(text);
  if (line.find_first_of("\"\\") == std::string::npos) return "\"" + line + "\"";
  // Between single quotes, only a single quote is special.
  std::string value = "'";
  for (const char c : line) value.append(c == '\'' ? 2 : 1, c);
  return value + "'";
}

bool Piece::has_conditions() const {
  for (std::size_t bar = 1; info == "predict" && bar < text.size(); ++bar) {
    if (text[bar] != '|' || text[bar - 1] == '\\') continue;
    std::string_view rest = std::string_view(text).substr(bar + 1);
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t\n"), rest.size()));
    if (characters::take_label(rest, "holds")) return true;
  }
  return false;
}

std::size_t SourceStep::end_of_prose() const {
  std::size_t line = heading.end;
  for (const Piece& piece : pieces) {
    if (piece.asks()) break;
    line = piece.end;
  }
  return line;
}

Source::Source(std::string text) : text_(std::move(text)), starts_{0} {
  for (std::size_t i = 0; i < text_.size(); ++i) {
    const bool last = i + 1 == text_.size();
    if (last || text_[i] == '\n' || (text_[i] == '\r' && text_[i + 1] != '\n'))
      starts_.push_back(i + 1);
  }
  if (text_.size() <= lesson::kMaxLessonBytes) find_steps();
}

void Source::find_steps() {
  const std::string text = lesson::normalised(text_);
  std::vector<lesson::Complaint> ignored;
  front_ = lesson::read_front_matter(text, ignored);
  const auto blocks =
      lesson::parse_markdown(lesson::after_lines(text, front_.lines), "", front_.lines + 1);
  const std::size_t all = starts_.size();
  for (std::size_t i = 0; blocks && i < blocks->size(); ++i) {
    const lesson::Block& block = (*blocks)[i];
    const std::size_t next = i + 1 < blocks->size() ? (*blocks)[i + 1].line : all;
    Piece piece{block.line, block.line + 1, "", std::string(trimmed(lesson::plain(block.text)))};
    const auto goes_on = [&] {
      const std::string line(trimmed(lines(piece.end, piece.end + 1).front()));
      return !line.empty() && !line.starts_with("<!--");
    };
    while (piece.end < next && goes_on()) ++piece.end;
    if (block.fenced) {
      const std::size_t end = block.line + lesson::lines_of(block.code).size() + 2;
      piece = {block.line, std::min(end, all), info_of(block), block.code, true};
    }
    const bool heading = block.kind == BlockKind::kHeading && block.depth == 0;
    if (heading && block.level == 2) {
      if (!steps_.empty()) steps_.back().end = block.line;
      steps_.push_back({std::move(piece), all});
      continue;
    }
    if (piece.info == "raft core" && i + 1 == blocks->size() && !steps_.empty())
      steps_.back().end = core_line_ = block.line;
    if (piece.info == "raft opening" || piece.info == "raft core" ||
        (heading && block.level == 1 && steps_.empty()))
      continue;
    if (steps_.empty()) steps_.push_back({{block.line, block.line, "", title()}, all});
    steps_.back().blocks.push_back(block);
    if (block.depth == 0 && (block.fenced || block.kind == BlockKind::kParagraph))
      steps_.back().pieces.push_back(std::move(piece));
  }
}

Change Source::core_of(const Source& other) const {
  Lines block = other.lines(other.core_line_, other.core_line_ == 0 ? 0 : other.starts_.size());
  if (!block.empty()) block.emplace(block.begin());
  return {core_line_ == 0 ? starts_.size() : core_line_, starts_.size(), std::move(block)};
}

Lines Source::lines(std::size_t line, std::size_t end) const {
  Lines found;
  for (; line < end; ++line) {
    std::string& one =
        found.emplace_back(text_, starts_[line - 1], starts_[line] - starts_[line - 1]);
    one.erase(one.find_last_not_of("\r\n") + 1);
  }
  return found;
}

std::size_t Source::end_of_words(std::size_t step) const {
  std::size_t line = steps_[step].end;
  while (line > steps_[step].heading.end && trimmed(lines(line - 1, line).front()).empty()) --line;
  return line;
}

std::size_t Source::line_of_key(std::string_view key) const {
  for (std::size_t line = 1; line < front_.lines; ++line) {
    const std::string whole = characters::with_plain_blanks(lines(line, line + 1).front());
    std::string_view rest = trimmed(whole);
    if (characters::take_label(rest, key)) return line;
  }
  return 0;
}

std::vector<Change> Source::with_key(const std::string& key, const std::string& value) const {
  if (front_.lines == 0) return {};
  const std::size_t line = line_of_key(key);
  if (line == 0) return {{front_.lines, front_.lines, {key + ": " + value}}};
  return {{line, line + 1, {key + ": " + value}}};
}

Change Source::retitled(std::size_t step, const std::string& title) const {
  const Piece& heading = steps_[step].heading;
  const bool marked = heading.end > heading.line &&
                      trimmed(lines(heading.line, heading.end).front()).starts_with('#');
  Lines written = {"## " + as_markdown(title)};
  if (heading.end == heading.line) written.emplace_back();
  return {heading.line, marked ? heading.line + 1 : heading.end, std::move(written)};
}

Change Source::removal(const Piece& piece) const {
  const bool gap = lesson::trimmed(lines(piece.line - 1, piece.line).front()).empty();
  return {piece.line - (gap ? 1 : 0), piece.end};
}

std::string Source::with(std::vector<Change> changes) const {
  const std::string_view first =
      std::string_view(text_).substr(0, starts_.size() > 1 ? starts_[1] : 0);
  const std::string ending = first.ends_with("\r\n") ? "\r\n" : first.ends_with('\r') ? "\r" : "\n";
  std::stable_sort(changes.begin(), changes.end(), [](const Change& a, const Change& b) {
    return std::pair(a.line, a.end) < std::pair(b.line, b.end);
  });
  std::string out;
  std::size_t done = 0;
  for (const Change& change : changes) {
    out.append(text_, done, starts_[change.line - 1] - done);
    if (!out.empty() && out.back() != '\n' && out.back() != '\r') out += ending;
    for (const std::string& line : change.lines) out += line + ending;
    done = starts_[change.end - 1];
  }
  return out.append(text_, done);
}

}  // namespace story
