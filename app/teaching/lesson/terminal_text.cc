#include "app/teaching/lesson/terminal_text.h"

#include <algorithm>

#include "app/support/characters/line_breaks.h"
#include "app/support/characters/table_measure.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

float in_columns(std::string_view text) { return static_cast<float>(characters::columns_of(text)); }

std::vector<std::string> table_for_terminal(const Text& table, std::size_t room) {
  constexpr std::size_t kBetween = 2;
  const auto rows = characters::table_rows(table);
  std::vector<characters::ColumnNeeds> needs(rows.front().size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      characters::Paragraph cell;
      cell.add(for_terminal(row[i].text), in_columns);
      characters::make_room_for(cell, needs[i]);
    }
  }
  const std::vector<float> widths = characters::column_widths(
      needs, static_cast<float>(room - std::min(room, kBetween * (needs.size() - 1))));
  std::vector<std::string> out;
  for (const auto& row : rows) {
    const std::size_t top = out.size();
    std::size_t left = 0;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const auto width = static_cast<std::size_t>(widths[i]);
      std::size_t number = top;
      for (const std::string& part : wrapped(for_terminal(row[i].text), width)) {
        std::string& line = number++ == out.size() ? out.emplace_back() : out[number - 1];
        const std::size_t used = characters::columns_of(line);
        const float offset =
            characters::aligned_offset(row[i].alignment, widths[i] - in_columns(part));
        // A word that is wider than its column pushes the next cell away.
        const std::size_t start =
            std::max(left + static_cast<std::size_t>(offset), used + (used > 0 ? 1 : 0));
        line.append(start - used, ' ').append(part);
      }
      left += width + kBetween;
    }
    if (&row == &rows.front()) out.emplace_back(left - kBetween, '-');
  }
  return out;
}

void append_block(const Block& block, std::size_t width, std::vector<std::string>& out) {
  const std::size_t depth = block.depth - (block.marker.empty() ? 0 : 1);
  std::string indent(2 * depth, ' ');
  if (block.quote) indent += "| ";
  std::string first = indent;
  if (!block.marker.empty()) {
    first += block.marker + " ";
    indent += std::string(characters::columns_of(block.marker) + 1, ' ');
  }
  const std::size_t room =
      std::max<std::size_t>(width - std::min(width, characters::columns_of(indent)), 20);
  std::vector<std::string> lines;
  switch (block.kind) {
    case BlockKind::kTable:
      lines = table_for_terminal(block.text, room);
      break;
    case BlockKind::kParagraph:
    case BlockKind::kItem:
    case BlockKind::kHeading:
      lines = wrapped(for_terminal(block.text), room);
      break;
    case BlockKind::kPicture:
      lines = wrapped("[" + plain(block.text) + ": " + block.code + "]", room);
      break;
    case BlockKind::kCode:
      for (const std::string_view line : lines_of(block.code))
        lines.push_back("    " + std::string(line));
      break;
    case BlockKind::kRule:
      lines.emplace_back("---");
      break;
  }
  for (std::size_t i = 0; i < lines.size(); ++i)
    out.push_back((i == 0 ? first : indent) + lines[i]);
}

}  // namespace

std::vector<std::string> wrapped(std::string_view text, std::size_t width) {
  std::vector<std::string> out;
  for (const std::string_view line : lines_of(text)) {
    const auto parts = characters::wrapped(line, static_cast<float>(width), in_columns);
    if (parts.empty()) out.emplace_back();
    out.insert(out.end(), parts.begin(), parts.end());
  }
  return out;
}

std::string for_terminal(const Text& text) {
  std::string out;
  for (const Span& span : text) {
    out += span.code ? "`" + span.text + "`" : span.text;
    if (!span.link.empty() && span.link != span.text) out += " <" + span.link + ">";
  }
  return out;
}

std::vector<std::string> for_terminal(const std::vector<Block>& blocks, std::size_t width) {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    const bool in_list = i != 0 && blocks[i].kind == BlockKind::kItem && blocks[i - 1].depth != 0;
    if (i != 0 && !in_list) out.emplace_back();
    append_block(blocks[i], width, out);
  }
  return out;
}

}  // namespace lesson
