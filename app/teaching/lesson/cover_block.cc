// Reads the block `cover`.
#include <algorithm>
#include <array>

#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/meant.h"
#include "app/teaching/lesson/blocks.h"
#include "app/teaching/lesson/cover.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

// In the order of Coverable.
constexpr std::array<std::string_view, kCoverables> kWords = {
    "term",    "vote",    "log",      "commit",   "store", "match",
    "clients", "message", "forecast", "majority", "checks"};

// Reads one item of `line`, such as "vote n2 n3". An error begins with its column.
Status read_cover_item(std::string_view line, std::string_view item, std::vector<CoverItem>& out) {
  const auto wrong = [line](std::string_view at, const std::string& what) {
    const std::size_t column = column_of(line, static_cast<std::size_t>(at.data() - line.data()));
    return Error{Code::kInvalidArgument, std::to_string(column) + ": " + what};
  };
  const std::string_view word = take_word(item);
  const auto found = std::find(kWords.begin(), kWords.end(), word);
  if (found == kWords.end()) {
    std::string what = "expected what to cover:";
    for (const std::string_view one : kWords) what += " " + std::string(one);
    return wrong(word, what + " or nothing; found '" + std::string(word.substr(0, 40)) + "'");
  }
  const auto what = static_cast<Coverable>(found - kWords.begin());
  if (item.empty()) {
    out.push_back({what, {}});
  } else if (what > Coverable::kMatch) {
    return wrong(item, std::string(word) + " is of the whole run: nothing stands behind it");
  }
  while (!item.empty()) {
    const std::string_view name = take_word(item);
    const auto node = scenario::to_node(name);
    if (!node) {
      return wrong(name, "expected a node, such as " + std::string(word) + " n2, found '" +
                             std::string(name.substr(0, 40)) + "'");
    }
    out.push_back({what, *node});
  }
  return ok();
}

}  // namespace

std::string print(const CoverItem& item) {
  std::string out(kWords[static_cast<std::size_t>(item.what)]);
  if (item.node.value != 0) out += " n" + std::to_string(item.node.value);
  return out;
}

Cover read_cover(const Block& block, std::vector<Complaint>& complaints) {
  Cover cover{block.line, characters::with_plain_blanks(block.code), {}};
  const std::size_t complaints_before = complaints.size();
  bool nothing = false;
  std::size_t number = block.line;
  for (const std::string_view line : lines_of(cover.source)) {
    ++number;
    for (const std::string_view item : split_at_commas(line)) {
      nothing = nothing || item == "nothing";
      if (item.empty() || item == "nothing") continue;
      if (const Status read = read_cover_item(line, item, cover.items); !read)
        complaints.emplace_back(number, read.error().message);
    }
  }
  if (!nothing && cover.items.empty() && complaints.size() == complaints_before) {
    complaints.emplace_back(block.line,
                            "a cover says what the next question asks for: vote n2, commit n1, "
                            "checks; or nothing, if the answer is to be read off the screen");
  }
  if (nothing && !cover.items.empty())
    complaints.emplace_back(block.line, "nothing stands alone in a cover");
  return cover;
}

}  // namespace lesson
