#include "app/teaching/lesson/terminal_text.h"

#include <algorithm>

#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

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
  const auto in_columns = [](std::string_view part) {
    return static_cast<float>(characters::columns_of(part));
  };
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
