// Parses Markdown with md4c into a flat list of blocks with their line numbers.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/characters/table_cells.h"
#include "raft/result.h"

namespace lesson {

// Limits on the input, far above what a lesson needs.
inline constexpr std::size_t kMaxLessonBytes = 256u << 10;
inline constexpr std::size_t kMaxDepth = 20;

// A text with larger tables, or with more cells in all, is read without tables.
inline constexpr std::size_t kMostTableColumns = 32, kMostTableCells = 10'000;

// A piece of a paragraph in one style.
struct Span {
  std::string text;
  bool emphasis = false;
  bool strong = false;
  bool code = false;
  std::string link{};  // the link's target; empty if the span is not a link
  characters::CellStart cell{};
  bool operator==(const Span&) const = default;
};
using Text = std::vector<Span>;

// Returns the text without its styles.
std::string plain(const Text& text);
// True for a paragraph such as "**Sources:** …", which begins with a bold word and a colon.
bool is_for_readers(const Text& text);
bool has_styles(const Text& text);
// True if slides and pages may link to the address. It must begin with http, https or mailto.
bool is_web_address(std::string_view link);

enum class BlockKind : std::uint8_t {
  kParagraph,
  kHeading,  // has a `level`
  kItem,     // a list item: its `marker` and its first paragraph
  kCode,     // has `code`; `info` is the text after the fence
  kPicture,  // `code` holds the file name, and `text` the description
  kRule,     // a horizontal line
  kTable,    // `text` holds its cells; see characters::table_rows()
};

// The slides at which the lecturer reads a block of notes. See lecturer_notes.h.
enum class NotesFor : std::uint8_t { kStep, kSlide, kAnswer };

struct Block {
  BlockKind kind = BlockKind::kParagraph;
  std::size_t line = 1;   // its first line; for a fenced block, the line of the fence
  std::size_t depth = 0;  // how many lists and quotes enclose it; an item's own list counts
  bool quote = false;     // inside a quote
  unsigned level = 0;
  std::string marker;  // "•", "3."
  Text text;
  std::string info;
  std::string code;               // lines, each with its '\n'
  bool fenced = false;            // kCode: marked by a fence, not by indentation
  bool closed = true;             // kCode: false if the closing fence is missing
  bool at_desk = false;           // from a `raft window` block: it speaks to somebody with a mouse
  std::size_t overfull_line = 0;  // kTable: its first row with more cells than the header; 0: none
  NotesFor notes_for = NotesFor::kStep;
  bool operator==(const Block&) const = default;
};

// `text` begins at `first_line` of `file`. Fails with kInvalidArgument, "FILE:LINE: …", if lists
// and quotes are nested too deeply.
Result<std::vector<Block>> parse_markdown(std::string_view text, std::string_view file,
                                          std::size_t first_line = 1);
// Parses the text and joins all its blocks into one paragraph.
Result<Text> parse_inline(std::string_view text, std::string_view file, std::size_t line);

}  // namespace lesson
