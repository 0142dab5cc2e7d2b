// The drawing tools of every panel: theme, fonts, widget names and surfaces. A Surface wraps the
// ImGui window that is being drawn. Its coordinates start at the window's top left corner, and are
// measured in units. One unit is a sixteenth of an em.
#pragma once

#include <imgui.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/widgets/fonts.h"
#include "app/front_ends/window/widgets/kept_drawings.h"
#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/theme.h"
#include "app/support/words/tr.h"

namespace ui {

using words::tr;
using words::tr_later;

// The place of each widget in the last frame, by name, in pixels. Tests find widgets with it.
class WidgetRegistry {
 public:
  struct Place {
    ImVec2 min, max;
    bool enabled = true;
  };
  using Places = std::map<std::string, Place>;
  void clear() {
    added_ = 0;
    places_.clear();
    later_.clear();
  }
  void add(const std::string& name, ImVec2 min, ImVec2 max, bool enabled);
  // For panels with hundreds of widgets. `fill` runs only if a test looks a widget up, and does not
  // replace names that were already added.
  void add_later(std::function<void(Places&)> fill) { later_.push_back(std::move(fill)); }
  std::optional<Place> find(const std::string& name) const;
  const Places& all() const;

 private:
  // Most frames look up no widget, so new entries move into `places_` only on a lookup.
  std::vector<std::pair<std::string, Place>> new_;  // only the first `added_` are valid
  mutable std::size_t added_ = 0;
  mutable Places places_;
  mutable std::vector<std::function<void(Places&)>> later_;
};

// A tooltip: a title, a line of details, and the section of the Raft paper at the right.
struct Tip {
  std::string what{};
  std::string more{};
  std::string rule{};
  std::string question{};  // the one that a click asks; it stands below the rest
};

class Pictures;
struct Image;
struct TextFields;

struct Gui {
  Pictures* pictures = nullptr;  // not owned
  const scene::Theme* theme = nullptr;
  const Fonts* fonts = nullptr;
  float k = 1;           // pixels per unit
  ImVec2 display{0, 0};  // this window, in pixels
  // True while the second window, which the class sees, is being drawn. That window takes no input,
  // and its top left corner is at `origin`.
  bool picture = false;
  ImVec2 origin{0, 0};
  WidgetRegistry widgets;
  // The widgets that Tab goes through, in drawing order. Widgets under an open menu or dialog are
  // left out.
  std::vector<std::string> order, order_before;
  std::string focus;         // empty: none
  std::string edited;        // the text field that was last being edited
  bool press = false;        // Enter was pressed on `focus` in this frame
  bool focus_moved = false;  // `focus` just changed; a text field then starts editing
  bool menu_open = false;    // a menu was drawn in the last frame
  bool close_menus = false;  // a key press asked to close the menus
  std::optional<Tip> tip;    // the tooltip of the hovered widget, in this frame
  std::string tip_owner;     // that widget's name; a change restarts the delay
  std::string tip_waiting;   // `tip_owner` in the last frame
  double tip_since = 0;      // when the hover began, in ImGui's seconds
  // Cleared lists, kept so that the next frame can reuse their memory.
  std::vector<scene::DisplayList> spare_lists;
  KeptDrawings kept;
  std::shared_ptr<TextFields> fields;  // what text fields remember; made on first use
};

// What the mouse and the keyboard did to a widget in this frame.
struct Touch {
  bool hovered = false;
  bool held = false;
  bool clicked = false;
  bool right_clicked = false;
  bool double_clicked = false;
  bool focused = false;  // has the keyboard focus
};

class Surface {
 public:
  // Draws into the current ImGui window.
  explicit Surface(Gui& gui);
  ~Surface();
  Surface(const Surface&) = delete;
  Surface& operator=(const Surface&) = delete;

  Gui& gui() { return gui_; }
  const scene::Theme& t() const { return *gui_.theme; }
  scene::DisplayList& list() { return list_; }
  scene::Pen pen() { return {list_, *gui_.theme}; }
  float w() const { return size_.x / gui_.k; }
  float h() const { return size_.y / gui_.k; }
  // Converts units to pixels of the screen.
  ImVec2 at(float x, float y) const { return {origin_.x + x * gui_.k, origin_.y + y * gui_.k}; }
  // Makes everything below `height` count as out of sight.
  void set_height(float height) { size_.y = height * gui_.k; }
  scene::Point mouse() const;
  bool visible(const scene::Box& box) const;

  // Makes `box` react to the mouse. `name` must never be text from a user. Tab reaches the box if
  // it is `focusable`.
  Touch touch(const std::string& name, const scene::Box& box, bool enabled = true,
              bool focusable = true);
  // Shows `tip` if `touch` says that the widget is hovered or focused.
  void tip(const std::string& name, const Touch& touch, const Tip& tip);
  // Gives an area a tooltip. Tab does not stop there.
  void tip(const std::string& name, const scene::Box& box, const Tip& tip);
  // Draws the list and clears it. Call it before an ImGui widget that draws itself.
  void flush();
  // Flushes the list, then draws the image on top.
  void image(const scene::Box& box, const Image& image);
  // Sets the height of the content. The window scrolls if the content does not fit.
  void content(float height);
  // Centres the box in a window that scrolls, unless it is in sight.
  void scroll_into_sight(const scene::Box& box);

 protected:
  Gui& gui_;
  scene::DisplayList list_;
  ImVec2 origin_;
  ImVec2 size_;
};

// A surface at a fixed place. It begins and ends an ImGui window.
class Pane : public Surface {
 public:
  Pane(Gui& gui, const char* id, const scene::Box& box, scene::Color background,
       bool scrolls = false, bool over_panes = false);
  ~Pane();

 private:
  bool scrolls_;
};

// Draws the tooltip of this frame over everything, after its delay.
void draw_tooltip(Gui& gui);
// Call after ImGui::Render(). Both windows share one frame, so this cuts off what reaches from this
// window into the class's: the shade behind a dialog, or the shadow of a menu.
void keep_off_wall(const Gui& gui);

}  // namespace ui
