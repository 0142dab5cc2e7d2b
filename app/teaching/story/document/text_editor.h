// A styled text with a caret and a selection, and all that keys and buttons can do to it. It knows
// nothing about lines on a screen.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/characters/editable_text.h"
#include "app/support/characters/undo_history.h"
#include "app/teaching/story/document/styled_text.h"

namespace story {

using characters::TextPlace;

class TextEditor final : public characters::EditableText {
 public:
  // With `most_bytes`, the text is one sentence: a paragraph of at most that size, and no list.
  explicit TextEditor(StyledText text = {}, std::size_t most_bytes = 0);

  // It has at least one paragraph.
  const StyledText& text() const { return now_.text; }
  std::size_t paragraphs() const override { return text().size(); }
  std::size_t length(std::size_t paragraph) const override {
    return text()[paragraph].letters.size();
  }
  const Letter& letter_at(TextPlace place) const {
    return text()[place.paragraph].letters[place.letter];
  }
  char32_t sign_at(TextPlace place) const override { return letter_at(place).sign; }
  std::uint64_t revision() const override { return revision_; }
  TextPlace caret() const override { return now_.caret; }
  TextPlace anchor() const override { return now_.anchor; }
  StyledText selected() const;
  std::string selected_words() const override { return plain_of(selected()); }

  // These replace the selection. Typed letters continue the style before them, and a line end
  // begins a paragraph.
  void type(std::string_view typed) override;
  void paste(const StyledText& pasted);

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

  void undo() override;
  void redo() override;

 private:
  struct State {
    StyledText text{};
    TextPlace caret{}, anchor{};
  };

  void set_caret(TextPlace place, bool select) override;
  void erase_to(TextPlace place, int by, Stroke stroke) override;
  Letters& letters() { return now_.text[now_.caret.paragraph].letters; }
  LetterStyle next_style() const;
  std::vector<Letter*> selected_letters();
  // Ends a change that began with `before`.
  void changed(State before, Stroke stroke = Stroke::kOther, std::string_view typed = "");
  void erase_selection();
  void insert(const Letters& more);
  void break_paragraph();

  State now_;
  std::size_t most_bytes_;
  std::optional<LetterStyle> chosen_;  // for the next letters, until the caret is moved
  std::uint64_t revision_ = 0;
  characters::UndoHistory<State> history_;
};

}  // namespace story
