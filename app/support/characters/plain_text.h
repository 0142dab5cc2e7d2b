// An editable text without styles. Its paragraphs are lines, and its places count bytes. The bytes
// that the user does not change stay as they are, also line ends and invalid UTF-8.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/characters/editable_text.h"
#include "app/support/characters/undo_history.h"

namespace characters {

struct TextChange {
  std::size_t from = 0, to = 0;  // the bytes that are replaced
  std::string text{};
  bool joins = false;  // it is undone together with the change before it
};

class PlainText final : public EditableText {
 public:
  // A document that has the real text and its own undo history. Set all three functions, or none.
  struct Owner {
    std::function<void(const TextChange&)> change{};
    std::function<void()> undo{}, redo{};
  };
  Owner owner;

  const std::string& text() const { return now_.text; }
  // Without its line end.
  std::string_view line(std::size_t number) const;
  // Takes over a text that was changed elsewhere, and forgets the own undo history. The caret stays
  // with its words. Returns the part that is new.
  TextRange follow(std::string_view text);

  std::size_t paragraphs() const override { return starts_.size(); }
  std::size_t length(std::size_t paragraph) const override { return line(paragraph).size(); }
  char32_t sign_at(TextPlace place) const override;
  bool is_between_letters(TextPlace place) const override;
  std::uint64_t revision() const override { return revision_; }
  TextPlace caret() const override { return now_.caret; }
  TextPlace anchor() const override { return now_.anchor; }
  std::string selected_words() const override;
  // New lines end as the first line does.
  void type(std::string_view typed) override;
  void undo() override;
  void redo() override;

 private:
  struct State {
    std::string text{};
    TextPlace caret{}, anchor{};
  };

  void set_caret(TextPlace place, bool select) override;
  void erase_to(TextPlace place, int by, Stroke stroke) override;
  std::size_t offset_of(TextPlace place) const { return starts_[place.paragraph] + place.letter; }
  TextPlace place_of(std::size_t offset) const;
  void change(const TextChange& change);
  void splice(std::size_t from, std::size_t to, std::string_view text);
  void find_lines();

  State now_;
  std::vector<std::size_t> starts_{0};  // the first byte of each line
  std::uint64_t revision_ = 0;
  UndoHistory<State> history_;
};

}  // namespace characters
