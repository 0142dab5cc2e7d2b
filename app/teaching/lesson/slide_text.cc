#include "app/teaching/lesson/slide_text.h"

#include <string>
#include <utility>

#include "app/teaching/lesson/lines.h"

namespace lesson {

std::vector<Block> blocks_of_slide_text(std::string_view typed) {
  const std::string clean = normalised(typed);
  std::string markdown;
  // In Markdown, two blanks at its end keep a line apart from the next.
  for (const std::string_view line : lines_of(clean)) markdown += std::string(line) + "  \n";
  Result<std::vector<Block>> blocks = parse_markdown(markdown, "");
  if (!blocks) {
    Block whole;
    whole.text = {{.text = clean}};
    return {whole};
  }
  for (Block& block : *blocks) {
    if (block.kind != BlockKind::kPicture) continue;
    block.kind = BlockKind::kParagraph;
    block.text = {{.text = "![" + plain(block.text) + "](" + block.code + ")"}};
  }
  return *std::move(blocks);
}

}  // namespace lesson
