// The frame of a dialog: a column as tall as its content, with a row of buttons at the bottom. If
// the window is too short, the content scrolls and the buttons stay in place.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "app/front_ends/window/common/panels.h"

namespace ui {

struct Foot {
  std::string yes{};  // empty: the dialog can only be closed
  Callback on_yes{};
  bool dangerous = false;  // Enter never presses the `yes` button
  bool any_enter = true;   // Enter presses `yes` even if no field or button has the focus
  std::string no = tr("Cancel");
  Callback on_no{};  // empty: the same as Esc
  Piece left{};
};

// A list in which one row is chosen, with the arrows or a click (DialogState::chosen).
struct PickList {
  std::size_t count = 0;
  std::function<std::string(std::size_t)> name;  // gives a row's widget name
  Column::EachContent row;
  std::string empty{};       // a remark shown when there is no row to choose
  bool arrows = true;        // false: a text field needs the arrow keys
  bool optional = false;     // the Up key on the first row clears the selection
  bool above_field = false;  // leave room for a text field below
};

class DialogBox : public Column {
 public:
  // Opens the popup and calls `content` in it.
  static void show(PanelContext& c, DialogWidth width, const std::string& title,
                   const std::function<void(DialogBox&)>& content);

  // Draws the list. Returns the index of the row that was clicked, if any.
  std::optional<std::size_t> pick_list(const PickList& list);
  void error();
  // Up and Down scroll the dialog, as Page Up and Page Down always do.
  void scroll_with_arrows();
  // Scrolls so that this part of the content is in the middle.
  void reveal(const scene::Box& part);
  // Ends the content and adds the row of buttons.
  void foot(const Foot& foot);
  void foot(const Pieces& pieces);
  Piece close_button(const std::string& label) const;

 private:
  DialogBox(PanelContext& c, Surface& s, const scene::Box& room);
  void end_content();
  void draw_frame();

  PanelContext& c_;
  scene::Box room_;  // the dialog's largest possible box
  float bottom_;     // the dialog's lower edge; until foot() runs, the content's lower edge
  bool ended_ = false;
};

// For a format that a browser cannot write. It links the page with the desktop program.
void add_download_hint(PanelContext& c, Column& box, const std::string& why);
// A field for the path of a file to write, and a button that opens the file dialog.
Pieces path_field(PanelContext& c, const std::string& name, std::string& path,
                  const BrowseFor& browse, const Callback& on_enter);

}  // namespace ui
