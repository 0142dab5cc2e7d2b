// A styled text with a caret and a selection, and all that keys and buttons can do to it. It knows
// nothing about lines on a screen.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/teaching/story/styled_text.h"

namespace story {

// The place before a letter, or at the end of a paragraph.
struct TextPlace {
  std::size_t paragraph = 0, letter = 0;
  auto operator<=>(const TextPlace&) const = default;
};

class TextEditor {
 public:
  // With `most_bytes`, the text is one sentence: a paragraph of at most that size, and no list.
  explicit TextEditor(StyledText text = {}, std::size_t most_bytes = 0);

  // It has at least one paragraph.
  const StyledText& text() const { return now_.text; }
  // Grows with each change of the text.
  std::uint64_t revision() const { return revision_; }
  TextPlace caret() const { return now_.caret; }
  TextPlace end() const { return {text().size() - 1, text().back().letters.size()}; }
  // The earlier place comes first. Both are the caret if nothing is selected.
  std::pair<TextPlace, TextPlace> selection() const;
  bool selects() const { return now_.caret != now_.anchor; }
  StyledText selected() const;
  // Returns the place a letter or a word before (`by` < 0) or after the caret.
  TextPlace beside(int by, bool word) const;

  // With `select`, the selection's other end stays where it is.
  void move_to(TextPlace place, bool select = false);
  void select_all();
  void select_word();

  // These replace the selection. Typed letters continue the style before them, and a line end
  // begins a paragraph.
  void type(std::string_view typed);
  void paste(const StyledText& pasted);
  // Erases the selection, or else as far as beside().
  void erase(int by, bool word = false);

  // These are about the selection, or else about the letters that are typed next.
  bool has(bool LetterStyle::*style) const;
  void toggle(bool LetterStyle::*style);
  // Unless something is selected, selects the link or else the word at the caret. Returns the
  // address that the selection has.
  std::string select_link();
  // An empty address removes the link. Without a selection, the address is also typed.
  void set_link(std::string_view address);
  bool is_in(ListKind list) const;
  void toggle(ListKind list);

  void undo();
  void redo();

 private:
  struct State {
    StyledText text{};
    TextPlace caret{}, anchor{};
  };

  Letters& letters() { return now_.text[now_.caret.paragraph].letters; }
  LetterStyle next_style() const;
  std::vector<Letter*> selected_letters();
  // Ends a change that began with `before`. Letters that are typed in a row are undone together.
  void changed(State before, bool typing = false);
  void erase_selection();
  void insert(const Letters& more);
  void break_paragraph();
  void restore(std::vector<State>& from, std::vector<State>& to);

  State now_;
  std::size_t most_bytes_;
  std::optional<LetterStyle> chosen_;  // for the next letters, until the caret is moved
  bool typing_ = false;
  std::uint64_t revision_ = 0;
  std::vector<State> undo_, redo_;
};

}  // namespace story
