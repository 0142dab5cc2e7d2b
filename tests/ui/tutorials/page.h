// Reads a tutorial's prose as instructions. README.md has the convention.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace tutorial {

// A text of the window, as the page gives it.
struct Phrase {
  std::string text{};
  bool is_label = false;  // bold: it must be a whole text, and not a part of a longer one
};

enum class Verb : std::uint8_t {
  kClick,
  kClickField,
  kScroll,
  kPress,
  kType,
  kReplace,
  kSee,
  kFindFile,
  kDrawPicture,
};

struct Instruction {
  Verb verb = Verb::kSee;
  Phrase what{};
  Phrase beside{};  // chooses among equal labels

  bool is_check() const { return verb == Verb::kSee || verb == Verb::kFindFile; }
  bool is_action() const { return !is_check() && verb != Verb::kDrawPicture; }
};

// A numbered step, or a paragraph or picture between the steps.
struct Passage {
  std::size_t line = 0;
  bool is_step = false;
  std::vector<Instruction> instructions{};
};

struct Page {
  std::string file;
  std::vector<Passage> passages{};
};

// Fails with "FILE:LINE: …" if the text breaks the convention.
Result<Page> read_page(std::string_view markdown, const std::string& file);

}  // namespace tutorial
