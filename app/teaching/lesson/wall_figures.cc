#include "app/teaching/lesson/wall_figures.h"

#include <algorithm>
#include <string_view>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {

bool is_figure(const Block& block) {
  return block.kind == BlockKind::kPicture ||
         (block.kind == BlockKind::kCode &&
          block.code.find_first_not_of(" \t\n") != std::string::npos);
}

std::size_t owner_of(const Step& step, const Block& figure) {
  std::size_t owner = 0;
  for (const Block& block : step.wall) {
    if (block.kind == BlockKind::kHeading && block.line < figure.line) owner = block.line;
  }
  for (const Predict* question : parts_of<Predict>(step)) {
    if (question->line < figure.line) owner = std::max(owner, question->line);
  }
  return owner;
}

std::optional<Block> figure_of(const Step& step, std::size_t owner) {
  for (const Block& block : step.wall) {
    if (is_figure(block) && owner_of(step, block) == owner) return block;
  }
  return std::nullopt;
}

std::vector<Block> figures_for_readers(const Step& step) {
  for (const Prose* prose : parts_of<Prose>(step)) {
    if (std::any_of(prose->blocks.begin(), prose->blocks.end(), is_figure)) return {};
  }
  std::vector<Block> shown;
  for (const Block& block : step.wall) {
    if (is_figure(block) || (block.kind == BlockKind::kHeading && figure_of(step, block.line)))
      shown.push_back(block);
  }
  return shown;
}

std::vector<std::string> code_lines(const Block& code) {
  constexpr std::size_t kTab = 4;
  std::vector<std::string> lines;
  for (std::string_view rest : lines_of(code.code)) {
    std::string& line = lines.emplace_back();
    for (std::size_t tab = rest.find('\t'); tab != std::string_view::npos; tab = rest.find('\t')) {
      line += rest.substr(0, tab);
      line.append(kTab - characters::columns_of(rest.substr(0, tab)) % kTab, ' ');
      rest.remove_prefix(tab + 1);
    }
    line += rest;
    line.erase(line.find_last_not_of(' ') + 1);
  }
  while (!lines.empty() && lines.back().empty()) lines.pop_back();
  return lines;
}

std::optional<std::set<std::size_t>> marked_lines(const Block& code) {
  std::string info = code.info;
  std::replace_if(
      info.begin(), info.end(), [](char c) { return c == ',' || c == '='; }, ' ');
  const std::size_t lines = lines_of(code.code).size();
  std::set<std::size_t> marked;
  bool marks = false;
  for (std::string_view rest = trimmed(info); !rest.empty();) {
    const std::string_view word = take_word(rest);
    if (!marks) {
      marks = word == "mark";
      continue;
    }
    const std::size_t dash = word.find('-');
    const auto first = scenario::to_number(word.substr(0, dash));
    const auto last =
        dash == std::string_view::npos ? first : scenario::to_number(word.substr(dash + 1));
    if (!first || !last || *first == 0 || *first > *last || *last > lines) return std::nullopt;
    for (auto line = static_cast<std::size_t>(*first); line <= *last; ++line) marked.insert(line);
  }
  return marked;
}

}  // namespace lesson
