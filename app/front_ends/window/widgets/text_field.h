// The field for all texts of several lines. It passes keys and clicks on to a text, wraps and
// scrolls it, and draws the selection and the caret. Its user draws the letters of the shown rows.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/window/widgets/gui.h"
#include "app/front_ends/window/widgets/text_rows.h"
#include "app/support/characters/plain_text.h"

namespace ui {

// What one field remembers between frames.
struct FieldMemory {
  TextPlace top;                         // in the first shown row
  float hidden = 0;                      // how much of that row has scrolled out
  std::optional<float> column;           // the x to which Up and Down return
  std::optional<TextPlace> before_wrap;  // a caret at this wrap is shown in the upper row
  std::optional<TextRange> grabbed;      // what the click selected, while the mouse is down
  int clicks = 0;                        // 2 selects words, and 3 paragraphs
  scene::Point clicked_at;
  double click_time = 0, key_time = 0;
  std::optional<float> thumb;  // where the mouse holds the scroll bar
  bool resumes = false;        // the field gets the keyboard back when the bar is let go
  bool passing = false;        // Tab has led here, and the user has done nothing else yet
  int frame = 0;               // in which the field was drawn last
  characters::PlainText copy;  // for plain_field()
};

struct TextFields {
  std::map<std::string, FieldMemory> by_name;
  std::string editor;  // the field with FieldOptions::is_editor that had the keyboard last
  bool editor_takes_tab = false;
};
TextFields& text_fields(Gui& gui);
// True while the user types in an editor. Esc, Page Up and Page Down are then no shortcuts.
bool editor_has_keys(const Gui& gui);
// True if Tab now completes or types a tab, and does not move the focus.
bool editor_takes_tab(const Gui& gui);
// With a Mac's keys, Cmd (which arrives as Ctrl) moves to the ends of a row or of the text.
void use_mac_keys(bool mac);
// True if the key was pressed together with Ctrl.
bool control_key_pressed(int code, bool repeat = false);

// The width in which the mouse grabs the scroll bar. FieldOptions::box should leave it out.
inline constexpr float kScrollBar = 10;

struct FieldOptions {
  scene::Box box{};      // takes the clicks
  bool focus = false;    // take the keyboard now
  bool covered = false;  // the mouse is over something that lies on the field
  bool is_editor = false;
  // Runs after the frame's letters are typed. It returns true if it has used the frame's key.
  std::function<bool()> own_keys{};
  // For a text with styles, which the clipboard cannot hold.
  std::function<void()> before_copy{};
  std::function<void(std::string_view)> paste{};
};

// Pastes the clipboard's text as one step of undo.
void paste_into(characters::EditableText& text, const FieldOptions& options);

// It lives for one frame. Call take_input(), then scroll(), and then draw.
class TextField {
 public:
  struct ShownRow {
    const TextRow* row = nullptr;
    float y = 0;
  };

  // The rows stand in `room`.
  TextField(Surface& s, std::string name, characters::EditableText& text, TextLook look,
            const scene::Box& room);

  // Makes the room as high as the text, within these limits. Returns its height.
  float fit_height(float least, float most);
  void take_input(const FieldOptions& options);
  bool active() const { return active_; }
  bool clicked() const { return clicked_; }

  // Scrolls as little as possible, so that the place's row and `margin` around it are in sight.
  void reveal(TextPlace place, float margin = 0);
  // Lets the wheel scroll within `area`, and finds the shown rows.
  void scroll(const scene::Box& area);
  const std::vector<ShownRow>& shown() const { return shown_; }
  // The thin box before a letter, if its row is shown.
  std::optional<scene::Box> box_at(TextPlace place);

  void draw_selection();
  void draw_caret();
  // At the right edge of `area`, if the text does not fit. The mouse can drag it.
  void draw_scroll_bar(const scene::Box& area);

 private:
  // --- text_field_input.cc
  void take_letters();
  void take_mouse();
  void take_moves(bool pages);
  void take_erasing();
  // Returns true if it has used the key.
  bool take_clipboard(const FieldOptions& options);
  void take_other_keys(const FieldOptions& options);
  void move_in(const TextRow& row, TextPlace place, bool select);
  void move_down(float distance);

  // --- text_field.cc
  const TextRow& row_showing(TextPlace place);
  // Returns the row that covers `y`, or the nearest, by walking from a row whose y is known.
  ShownRow row_at(ShownRow from, float y);
  ShownRow top_row();
  void set_top(ShownRow known);
  void scroll_by(float distance);
  void find_shown_rows();
  bool shows_all() const;

  Surface& s_;
  std::string name_;
  characters::EditableText& text_;
  TextRows rows_;
  scene::Box room_;
  FieldMemory& memory_;
  std::vector<ShownRow> shown_;
  bool active_ = false, clicked_ = false, keeps_column_ = false;
  bool moved_ = false;  // a key has moved the caret or changed the text in this frame
};

// --- plain_field.cc
// TextLook::width_of for a plain text in one style.
std::function<float(TextPlace)> plain_widths(Surface& s, const characters::PlainText& text,
                                             const scene::Style& style);
// Draws the bytes from `from` to `to` of `line`, as far as they are in the row.
void draw_plain_letters(Surface& s, const TextRow& row, float baseline, std::string_view line,
                        std::size_t from, std::size_t to, const scene::Style& style);
// The frame of a field in a form, and the room for the text inside it.
void draw_field_frame(Surface& s, const scene::Box& box, bool active);
inline constexpr float kFieldSide = 12, kFieldTop = 6, kRowBaseline = 14.5F;
scene::Box room_in_frame(const scene::Box& box);
// A whole field for a string; input() uses it.
void plain_field(Surface& s, const std::string& name, const scene::Box& box, std::string& text,
                 scene::Face face, bool focus);

}  // namespace ui
