// The bar above the editor that finds and replaces words.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "app/front_ends/window/common/panel_context.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/support/characters/text_search.h"

namespace ui {

// In all functions, `text` is the editor's.
class FindBar {
 public:
  // Selected words become the search text. With `to_replace`, the second field gets the keyboard.
  void open(const characters::PlainText& text, bool to_replace);
  void close();
  bool is_open() const { return open_; }
  // True while one of its fields has the keyboard, or is about to get it.
  bool has_keys() const;
  // The field that had the keyboard last gets it again.
  void take_keys_back() { focus_ = active_; }

  struct Done {
    bool moved = false;  // the editor's selection must come into sight
    bool left = false;   // the editor gets the keyboard back
  };
  // Takes the bar from the top of `rest`. REQUIRES: the text has its owner.
  Done draw(PanelContext& c, characters::PlainText& text, scene::Box& rest);
  // Marks the matches in the editor's rows.
  void draw_matches(Surface& s, const characters::PlainText& text, const TextField& field);

 private:
  enum class Field : std::uint8_t { kFind, kReplace };

  // `own_keys` returns true if it has used the frame's key.
  void draw_field(Surface& s, Field which, const scene::Box& box,
                  const std::function<bool()>& own_keys);
  void draw_finding(Surface& s, characters::PlainText& text, const scene::Box& row);
  void draw_replacing(PanelContext& c, Surface& s, characters::PlainText& text,
                      const scene::Box& row);
  std::string count_words(const characters::PlainText& text) const;
  // Selects the next match, or the one before if `by` is negative.
  void go_on(characters::PlainText& text, int by);
  void replace_one(characters::PlainText& text);
  void replace_all(PanelContext& c, characters::PlainText& text);

  bool open_ = false;
  int active_in_ = 0;            // the last frame in which a field had the keyboard
  Field active_ = Field::kFind;  // that field
  std::optional<Field> focus_;   // it takes the keyboard in the next frame
  characters::PlainText sought_, replacement_;
  characters::TextSearch search_;
  // The revision of `replacement_` that was used last. Until it changes, undo is the editor's.
  std::optional<std::uint64_t> used_;
  Done done_;
};

}  // namespace ui
