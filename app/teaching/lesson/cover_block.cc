// The block `cover`, read from its lines.
#include <algorithm>
#include <array>
#include <optional>
#include <utility>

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
constexpr std::string_view kNothing = "nothing";

std::size_t column_in(std::string_view line, std::string_view piece) {
  const auto before = line.substr(0, static_cast<std::size_t>(piece.data() - line.data()));
  return 1 + static_cast<std::size_t>(std::count_if(before.begin(), before.end(), [](char c) {
           return (static_cast<unsigned char>(c) & 0xC0) != 0x80;
         }));
}

// The next word of `text`, which loses it.
std::string_view take_word(std::string_view& text) {
  text = trimmed(text);
  const std::string_view word = text.substr(0, text.find_first_of(" \t"));
  text.remove_prefix(word.size());
  return word;
}

class CoverReader {
 public:
  CoverReader(const Block& block, std::vector<Complaint>& complaints) : complaints_(complaints) {
    out_.line = line_ = block.line;
    out_.source = characters::with_plain_blanks(block.code);
  }

  Cover read() && {
    for (const std::string_view line : lines_of(out_.source)) {
      ++line_;
      for (std::string_view rest = line;;) {
        const std::size_t comma = rest.find(',');
        if (const std::string_view item = trimmed(rest.substr(0, comma)); !item.empty())
          take(line, item);
        if (comma == std::string_view::npos) break;
        rest.remove_prefix(comma + 1);
      }
    }
    if (!nothing_ && out_.items.empty() && !complained_) {
      complaints_.emplace_back(out_.line,
                               "a cover says what the next question asks for: vote n2, commit n1, "
                               "checks; or nothing, if the answer is to be read off the screen");
    }
    if (nothing_ && !out_.items.empty())
      complaints_.emplace_back(out_.line, "nothing stands alone in a cover");
    return std::move(out_);
  }

 private:
  void complain(std::string_view line, std::string_view at, const std::string& what) {
    complained_ = true;
    complaints_.emplace_back(line_, std::to_string(column_in(line, at)) + ": " + what);
  }

  void take(std::string_view line, std::string_view item) {
    std::string_view rest = item;
    const std::string_view word = take_word(rest);
    if (word == kNothing && trimmed(rest).empty()) {
      nothing_ = true;
      return;
    }
    const auto found = std::find(kWords.begin(), kWords.end(), word);
    if (found == kWords.end()) {
      std::string what = "expected what to cover:";
      for (const std::string_view one : kWords) what += " " + std::string(one);
      return complain(line, item,
                      what + " or nothing; found '" + std::string(word.substr(0, 40)) + "'");
    }
    const auto what = static_cast<Coverable>(found - kWords.begin());
    if (trimmed(rest).empty()) {
      out_.items.push_back({what, {}});
      return;
    }
    if (!is_of_node(what)) {
      return complain(line, trimmed(rest),
                      std::string(word) + " is of the whole run: nothing stands behind it");
    }
    while (!trimmed(rest).empty()) {
      const std::string_view name = take_word(rest);
      const auto node = scenario::to_node(name);
      if (!node) {
        return complain(line, name,
                        "expected a node, such as " + std::string(word) + " n2, found '" +
                            std::string(name.substr(0, 40)) + "'");
      }
      out_.items.push_back({what, *node});
    }
  }

  std::vector<Complaint>& complaints_;
  Cover out_;
  std::size_t line_ = 1;
  bool nothing_ = false, complained_ = false;
};

}  // namespace

std::string_view cover_word(Coverable what) { return kWords[static_cast<std::size_t>(what)]; }

std::string print(const CoverItem& item) {
  std::string out(cover_word(item.what));
  if (item.node.value != 0) out += " n" + std::to_string(item.node.value);
  return out;
}

bool is_of_node(Coverable what) { return what <= Coverable::kMatch; }

Cover read_cover(const Block& block, std::vector<Complaint>& complaints) {
  return CoverReader(block, complaints).read();
}

}  // namespace lesson
