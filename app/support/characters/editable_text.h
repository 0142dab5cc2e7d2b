// A text with a caret and a selection, as a text field sees it. It knows nothing about rows on a
// screen. PlainText and Story's styled text implement it.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace characters {

// The place before a letter, or at the end of a paragraph. A text may count `letter` in bytes.
struct TextPlace {
  std::size_t paragraph = 0, letter = 0;
  auto operator<=>(const TextPlace&) const = default;
};
// The earlier place comes first.
using TextRange = std::pair<TextPlace, TextPlace>;

// True for all of Unicode's spaces, and for a line end.
bool is_blank_sign(char32_t sign);
// True if typing `next` after `previous` begins a new step of the undo history.
bool begins_undo_step(char32_t previous, char32_t next);

class EditableText {
 public:
  virtual ~EditableText() = default;

  // There is at least one.
  virtual std::size_t paragraphs() const = 0;
  virtual std::size_t length(std::size_t paragraph) const = 0;
  // REQUIRES: a letter begins at the place.
  virtual char32_t sign_at(TextPlace place) const = 0;
  // False inside a letter of several bytes.
  virtual bool is_between_letters(TextPlace /*place*/) const { return true; }
  // Grows with each change of the text.
  virtual std::uint64_t revision() const = 0;
  virtual TextPlace caret() const = 0;
  // The selection's other end.
  virtual TextPlace anchor() const = 0;
  virtual std::string selected_words() const = 0;

  // With `select`, the anchor stays where it is.
  void move_to(TextPlace place, bool select = false);
  // Replaces the selection. A line end begins a paragraph.
  virtual void type(std::string_view typed) = 0;
  // Erases the selection, or else as far as beside().
  void erase(int by, bool word = false);
  virtual void undo() = 0;
  virtual void redo() = 0;
  // The next change is undone by itself. Call it after a pause in the typing.
  void end_undo_step() { last_stroke_ = Stroke::kOther; }

  TextPlace end() const { return {paragraphs() - 1, length(paragraphs() - 1)}; }
  // Returns the nearest place that the text has.
  TextPlace within(TextPlace place) const;
  // Returns the place one letter before (`by` < 0) or after. A paragraph's end counts as a letter.
  TextPlace next_to(TextPlace place, int by) const;
  // Returns the place a letter or a word before or after the caret.
  TextPlace beside(int by, bool word) const;
  TextRange word_at(TextPlace place) const;
  TextRange selection() const;
  bool selects() const { return caret() != anchor(); }
  void select(TextRange range);
  void select_all() { select({{}, end()}); }
  void select_word() { select(word_at(caret())); }

 protected:
  enum class Stroke : std::uint8_t { kOther, kTyping, kErasing };
  // Notes a change. Returns true if it is undone together with the one before it.
  bool joins_undo_step(Stroke stroke, std::string_view typed = "");

 private:
  virtual void set_caret(TextPlace place, bool select) = 0;
  // Erases from the anchor to `place`, which lies in the direction `by` unless there is a
  // selection.
  virtual void erase_to(TextPlace place, int by, Stroke stroke) = 0;
  // Passes over the letters that are, or are not, part of a word.
  TextPlace skipped(TextPlace place, int by, bool in_word) const;

  Stroke last_stroke_ = Stroke::kOther;
  char32_t last_typed_ = 0;
};

}  // namespace characters
