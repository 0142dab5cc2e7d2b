// The list of words that can follow at the editor's caret. It opens while the user types.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>

#include "app/explaining/script/completion.h"
#include "app/front_ends/window/common/panel_context.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/front_ends/window/widgets/wheel_rows.h"

namespace sim {
class Cluster;
}

namespace ui {

class CompletionList {
 public:
  // Call it after each change that the user types.
  void notice(const characters::TextChange& change, const characters::PlainText& text);
  // Finds the words after a change, and closes the list when the caret has moved away.
  void follow(const PanelContext& c, const characters::PlainText& text);
  void close();
  // Call it before the frame's letters are typed. A word that follows a completed one gets a blank.
  void keep_words_apart(characters::PlainText& text) const;
  // Returns true if the list has used the frame's key.
  bool take_keys(const PanelContext& c, characters::PlainText& text);
  // Returns true if the mouse is over the list. A click takes the word.
  bool take_mouse(Surface& s, characters::PlainText& text);
  void draw(Surface& s, TextField& field);

 private:
  const sim::ClusterView* view_before(const PanelContext& c, const characters::PlainText& text);
  void accept(characters::PlainText& text);
  bool is_after_completed_word(const characters::PlainText& text) const;
  scene::Box box_of_row(std::size_t candidate) const;
  void draw_row(Surface& s, std::size_t candidate) const;

  bool open_ = false, outdated_ = false;
  bool completed_ = false;  // a word of the list was taken, and ends at `caret_`
  bool asked_ = false;      // the user has opened it with a key
  bool picked_ = false;     // the user has chosen with the arrows, so Enter also takes the word
  TextPlace caret_;
  std::uint64_t revision_ = 0;
  script::Completion found_;
  std::size_t chosen_ = 0, first_ = 0, rows_ = 0;
  WheelRows wheel_;
  scene::Box box_;                         // as it was drawn last
  std::shared_ptr<sim::Cluster> cluster_;  // `view_` points into its logs and stores
  std::shared_ptr<const sim::ClusterView> view_;
  std::pair<std::uint64_t, std::size_t> view_of_;  // the run and the line that it comes before
};

}  // namespace ui
