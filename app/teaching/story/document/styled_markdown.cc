#include "app/teaching/story/document/styled_markdown.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/lines.h"

namespace story {
namespace {

// Markdown's styles must nest. Each of these lies inside those before it.
enum Nesting : std::uint8_t { kInLink, kInStrong, kInEmphasis, kInCode, kNestings };

// Returns the outermost style in which the two differ.
std::size_t first_difference(const LetterStyle& a, const LetterStyle& b) {
  const std::array<bool, kNestings> same = {a.link == b.link, a.strong == b.strong,
                                            a.emphasis == b.emphasis, a.code == b.code};
  return static_cast<std::size_t>(std::find(same.begin(), same.end(), false) - same.begin());
}

// Takes a style from the blanks at both ends of each stretch that has it.
void unstyle_edges(Letters& letters, Nesting nesting, bool LetterStyle::*style) {
  for (std::size_t begin = 0, end = 0; begin < letters.size(); begin = end) {
    while (end < letters.size() &&
           first_difference(letters[begin].style, letters[end].style) > nesting)
      ++end;
    const auto take = [&](std::size_t i) {
      if (!is_blank_sign(letters[i].sign) || letters[i].style.code) return false;
      letters[i].style.*style = false;
      return true;
    };
    std::size_t first = begin, last = end;
    while (first < last && take(first)) ++first;
    while (first < last && take(last - 1)) --last;
  }
}

void settle_blanks(Letters& letters) {
  for (Letter& letter : letters) letter.style.code = letter.style.code && letter.sign != '\n';
  for (auto begin = letters.begin(); begin != letters.end();) {
    const auto end = std::find_if(begin, letters.end(),
                                  [&](const Letter& one) { return one.style != begin->style; });
    const bool blank =
        std::all_of(begin, end, [](const Letter& one) { return is_blank_sign(one.sign); });
    for (; begin != end; ++begin) begin->style.code = begin->style.code && !blank;
  }
  unstyle_edges(letters, kInStrong, &LetterStyle::strong);
  unstyle_edges(letters, kInEmphasis, &LetterStyle::emphasis);
}

std::string code_span(const std::string& text) {
  std::string fence = "`";
  while (text.find(fence) != std::string::npos) fence += '`';
  // A block `raft step` reads each kind of blank as a plain one.
  const std::string plain = characters::with_plain_blanks(text);
  const bool padded =
      text.front() == '`' || text.back() == '`' || (plain.starts_with(' ') && plain.ends_with(' '));
  return padded ? fence + " " + text + " " + fence : fence + text + fence;
}

std::string link_end(const std::string& address) {
  std::string out;
  for (const char c : address) {
    if (std::string_view("\\()<>&`").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return address.find(' ') == std::string::npos ? "](" + out + ")" : "](<" + out + ">)";
}

class MarkdownWriter {
 public:
  // Markdown ignores some marks that touch a word. If `safe`, the letter that they touch is written
  // as its number, which is ugly and always works.
  MarkdownWriter(const Letters& letters, bool safe) : letters_(letters), safe_(safe) {}

  std::string text() && {
    for (std::size_t i = 0; i < letters_.size();) {
      const LetterStyle& style = letters_[i].style;
      out_ += marks_before(i);
      if (!style.code) {
        add_letter(i++);
        continue;
      }
      std::string code;
      for (; i < letters_.size() && letters_[i].style == style; ++i)
        characters::append_utf8(code, letters_[i].sign);
      out_ += code_span(code);
    }
    return out_ + marks_before(letters_.size());
  }

 private:
  // Returns the marks that end and begin styles before this letter.
  std::string marks_before(std::size_t i) const {
    const LetterStyle none;
    const LetterStyle& from = i == 0 ? none : letters_[i - 1].style;
    const LetterStyle& to = i == letters_.size() ? none : letters_[i].style;
    const std::size_t nesting = first_difference(from, to);
    const char* const slant = safe_ ? "_" : "*";
    std::string marks;
    if (nesting <= kInEmphasis && from.emphasis) marks += slant;
    if (nesting <= kInStrong && from.strong) marks += "**";
    if (nesting == kInLink && !from.link.empty()) marks += link_end(from.link);
    if (nesting == kInLink && !to.link.empty()) marks += '[';
    if (nesting <= kInStrong && to.strong) marks += "**";
    if (nesting <= kInEmphasis && to.emphasis) marks += slant;
    return marks;
  }

  // True if marks before or after the letter belong to its neighbour.
  bool touches_marks(std::size_t i) const {
    const LetterStyle& own = letters_[i].style;
    const auto has_more = [&](const LetterStyle& other) {
      return (other.strong && !own.strong) || (other.emphasis && !own.emphasis) ||
             (other.emphasis && other.strong != own.strong);
    };
    return (i > 0 && has_more(letters_[i - 1].style)) ||
           (i + 1 < letters_.size() && has_more(letters_[i + 1].style));
  }

  void add_letter(std::size_t i) {
    constexpr std::u32string_view kSpecial = U"\\`*_[]<>&#~|";
    const char32_t sign = letters_[i].sign;
    const std::string_view line = std::string_view(out_).substr(out_.rfind('\n') + 1);
    const auto only = [line](std::string_view signs) {
      return line.find_first_not_of(signs) == std::string_view::npos;
    };
    // lesson::normalised() changes these while a line has only markup.
    const bool fragile = sign != ' ' && (is_blank_sign(sign) || characters::shows_nothing(sign)) &&
                         only(" #-*+>[]0123456789.)");
    if (sign == '\n') {
      out_ += "\\\n";
    } else if (fragile || characters::is_unseen(sign) || (sign == ' ' && line.empty()) ||
               (safe_ && sign != ' ' && touches_marks(i))) {
      out_ += "&#" + std::to_string(static_cast<std::uint32_t>(sign)) + ";";
    } else {
      const bool begins = line.empty() ? sign == '-' || sign == '+' || sign == '='
                                       : (sign == '.' || sign == ')') && only("0123456789");
      const bool picture = sign == '!' && marks_before(i + 1).starts_with('[');
      if (begins || picture || kSpecial.find(sign) != std::u32string_view::npos) out_ += '\\';
      characters::append_utf8(out_, sign);
    }
  }

  const Letters& letters_;
  bool safe_;
  std::string out_;
};

bool is_empty_line(const Source& source, std::size_t line) {
  return lesson::trimmed(source.lines(line, line + 1).front()).empty();
}

// Returns the indentation and the marks of quotes, lists and headings that begin the line.
std::string lead_of(const std::string& line) {
  std::size_t end = 0;
  while (true) {
    end = std::min(line.find_first_not_of(" \t>", end), line.size());
    std::size_t mark = std::min(line.find_first_not_of("0123456789", end), line.size());
    const std::string_view signs = mark == end ? "-+*#" : ".)";
    if (mark == line.size() || signs.find(line[mark]) == std::string_view::npos) break;
    const bool heading = line[mark] == '#';
    mark = heading ? line.find_first_not_of('#', mark) : mark + 1;
    if (mark >= line.size() || (line[mark] != ' ' && line[mark] != '\t')) break;
    end = mark;
    if (heading) return line.substr(0, end + 1);
  }
  return line.substr(0, end);
}

// An item whose outer item is gone moves outwards.
StyledText with_true_depths(StyledText text) {
  std::vector<std::size_t> outer;  // the old depths of the open items
  for (StyledParagraph& paragraph : text) {
    if (paragraph.list == ListKind::kNone) outer.clear();
    while (!outer.empty() && outer.back() >= paragraph.depth) outer.pop_back();
    const std::size_t old = std::exchange(paragraph.depth, outer.size());
    if (paragraph.list != ListKind::kNone) outer.push_back(old);
  }
  return text;
}

// Returns what begins each paragraph's line, if only its list counts.
std::vector<std::string> list_leads(const StyledText& text, char bullet) {
  std::vector<std::string> leads = markers_of(text);
  std::vector<std::size_t> indents;  // where the words of the open items begin
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool item = text[i].list != ListKind::kNone;
    indents.resize(item ? text[i].depth : 0);
    if (!item) continue;
    if (text[i].list == ListKind::kBullets) leads[i].assign(1, bullet);
    leads[i] = std::string(indents.empty() ? 0 : indents.back(), ' ') + leads[i] + " ";
    indents.push_back(leads[i].size());
  }
  return leads;
}

void add_lines(Lines& lines, const Lines& more) {
  lines.insert(lines.end(), more.begin(), more.end());
}

void add_paragraph(Lines& lines, const std::string& lead, const Letters& letters) {
  const std::string markdown = lead + markdown_of(letters);
  for (const std::string_view line : lesson::lines_of(markdown)) lines.emplace_back(line);
}

bool needs_gap(const StyledParagraph& upper, const StyledParagraph& lower) {
  if (upper.list == ListKind::kNone || lower.list == ListKind::kNone) return true;
  // Only a list that begins with 1 can interrupt the words of an item.
  if (lower.depth > upper.depth) return lower.list == ListKind::kNumbers && lower.first != 1;
  return upper.depth == lower.depth && upper.list != lower.list;
}

// Paragraphs of a file that have only empty lines between them, and what they become.
class FiledRun {
 public:
  FiledRun(const Source& source, const std::vector<FiledParagraph>& filed, std::size_t first,
           std::size_t end)
      : source_(source), filed_(filed), first_(first), end_(end) {}

  Change change_to(const StyledText& edited) const {
    const Piece all{filed_[first_].piece.line, filed_[end_ - 1].piece.end};
    if (edited.empty()) return source_.removal(all);
    const bool same_shape = has_shape_of(edited);
    const std::vector<std::string> leads = list_leads(edited, bullet());
    Lines lines;
    if (!same_shape && follows_words(all.line)) lines.emplace_back();
    for (std::size_t i = 0; i < edited.size(); ++i) {
      const StyledParagraph& paragraph = edited[i];
      const FiledParagraph* old = origin_of(paragraph);
      Lines gap;
      if (i > 0 && old != nullptr && old != &filed_[first_] && origin_of(edited[i - 1]) == old - 1)
        gap = source_.lines((old - 1)->piece.end, old->piece.line);
      if (gap.empty() && i > 0 && !same_shape && needs_gap(edited[i - 1], paragraph))
        gap.emplace_back();
      add_lines(lines, gap);
      const bool old_lead = old != nullptr && (same_shape || paragraph.list == ListKind::kNone);
      const std::string& lead = old_lead ? old->lead : leads[i];
      if (old != nullptr && lead == old->lead && paragraph.letters == old->text.letters) {
        add_lines(lines, source_.lines(old->piece.line, old->piece.end));
      } else {
        add_paragraph(lines, lead, paragraph.letters);
      }
    }
    return {all.line, all.end, std::move(lines)};
  }

 private:
  // Null if the paragraph is new, or has joined or left a list.
  const FiledParagraph* origin_of(const StyledParagraph& paragraph) const {
    if (!paragraph.origin) return nullptr;
    const FiledParagraph& old = filed_[*paragraph.origin];
    return old.text.list == paragraph.list ? &old : nullptr;
  }

  bool has_shape_of(const StyledText& edited) const {
    bool same = edited.size() == end_ - first_;
    for (std::size_t i = 0; same && i < edited.size(); ++i)
      same = origin_of(edited[i]) == &filed_[first_ + i];
    return same;
  }

  char bullet() const {
    for (std::size_t i = first_; i < end_; ++i) {
      if (filed_[i].text.list == ListKind::kBullets && !filed_[i].lead.empty())
        return lesson::trimmed(filed_[i].lead).back();
    }
    return '-';
  }

  // True if a paragraph at this line would continue the line above.
  bool follows_words(std::size_t line) const {
    if (line == 1) return false;
    const std::string above(lesson::trimmed(source_.lines(line - 1, line).front()));
    return !above.empty() && std::string_view("#`~").find(above.front()) == std::string_view::npos;
  }

  const Source& source_;
  const std::vector<FiledParagraph>& filed_;
  std::size_t first_, end_;
};

}  // namespace

std::string markdown_of(Letters letters) {
  settle_blanks(letters);
  std::string plain = MarkdownWriter(letters, false).text();
  const Result<lesson::Text> read = lesson::parse_inline(plain, "", 1);
  return read && letters_of(*read) == letters ? plain : MarkdownWriter(letters, true).text();
}

std::vector<FiledParagraph> paragraphs_of(const Source& source,
                                          const std::vector<lesson::Block>& blocks,
                                          std::size_t end) {
  using lesson::BlockKind;
  std::vector<FiledParagraph> found;
  // From the last block to the first, because each ends before the next one.
  for (auto block = blocks.rbegin(); block != blocks.rend(); ++block) {
    // The line of a block without text is not known.
    if ((block->text.empty() && block->code.empty() && block->info.empty()) || block->line >= end)
      continue;
    const std::size_t next = std::exchange(end, block->line);
    const StyledText words = tidied({{.letters = letters_of(block->text)}});
    if (words.empty() || block->kind == BlockKind::kPicture || block->kind == BlockKind::kTable)
      continue;
    FiledParagraph one{.piece = {block->line, block->line + 1},
                       .text = words.front(),
                       .heading = block->kind == BlockKind::kHeading,
                       .lead = lead_of(source.lines(block->line, block->line + 1).front())};
    const bool underlined = one.heading && one.lead.find('#') == std::string::npos;
    for (; one.piece.end < next && (underlined || !one.heading); ++one.piece.end) {
      const std::string line = source.lines(one.piece.end, one.piece.end + 1).front();
      if (line.find_first_not_of(" \t>") == std::string::npos || line.starts_with("<!--")) break;
    }
    if (underlined) one.lead += std::string(block->level, '#') + " ";
    if (block->kind == BlockKind::kItem && !block->quote) {
      const auto number = scenario::to_number(block->marker.substr(0, block->marker.size() - 1));
      one.text.list = number ? ListKind::kNumbers : ListKind::kBullets;
      one.text.depth = block->depth - 1;
      one.text.first = number.value_or(1);
    }
    found.push_back(std::move(one));
  }
  std::reverse(found.begin(), found.end());
  return found;
}

StyledText styled_of(const std::vector<FiledParagraph>& filed) {
  StyledText text;
  for (const FiledParagraph& one : filed) {
    // If the items before it go, an item takes the number of the first.
    const bool follows =
        !text.empty() && text.back().list == one.text.list && text.back().depth == one.text.depth;
    const std::uint64_t first = follows ? text.back().first : one.text.first;
    text.push_back(one.text);
    text.back().first = first;
    text.back().origin = text.size() - 1;
  }
  return text;
}

std::vector<Change> changes_to(const StyledText& edited, const std::vector<FiledParagraph>& filed,
                               const Source& source) {
  const StyledText old = styled_of(filed), now = tidied(edited);
  const auto adjoins = [&](std::size_t i) {
    std::size_t line = filed[i - 1].piece.end;
    while (line < filed[i].piece.line && is_empty_line(source, line)) ++line;
    return line == filed[i].piece.line;
  };
  std::vector<Change> changes;
  auto next = now.begin();
  for (std::size_t first = 0, end = 1; first < filed.size(); first = end++) {
    while (end < filed.size() && adjoins(end)) ++end;
    // A new paragraph stays with the one before it.
    const auto later = std::find_if(next, now.end(), [end](const StyledParagraph& one) {
      return one.origin.value_or(0) >= end;
    });
    const StyledText part(std::exchange(next, later), later);
    if (!std::equal(part.begin(), part.end(), old.begin() + static_cast<std::ptrdiff_t>(first),
                    old.begin() + static_cast<std::ptrdiff_t>(end)))
      changes.push_back(FiledRun(source, filed, first, end).change_to(with_true_depths(part)));
  }
  return changes;
}

Lines new_lines_of(const StyledText& text) {
  const StyledText kept = with_true_depths(tidied(text));
  const std::vector<std::string> leads = list_leads(kept, '-');
  Lines lines;
  for (std::size_t i = 0; i < kept.size(); ++i) {
    if (i > 0 && needs_gap(kept[i - 1], kept[i])) lines.emplace_back();
    add_paragraph(lines, leads[i], kept[i].letters);
  }
  return lines;
}

}  // namespace story
