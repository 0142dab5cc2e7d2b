// The lecture editor's screen: what can be added, the scenes in order, the chosen scene, and a bar
// of the time. Like the welcome screen, it keeps its coordinates.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"

namespace ui {

void draw_lecture_editor(PanelContext& c, LectureEditor& editor);
// The bar below the layout, while the editor waits for a run or a story.
inline constexpr float kWayBackHeight = 48;
void draw_way_back(PanelContext& c, LectureEditor& editor);

namespace lecture_screen {

// Each column begins with a line of headings.
inline constexpr float kHeadingHeight = 50;
// A column's panes are this much wider on each side, for focus rings and the scroll bar.
inline constexpr float kRim = 8;

void draw_adding(PanelContext& c, LectureEditor& editor, scene::Box box);
void draw_scene_list(PanelContext& c, LectureEditor& editor, scene::Box box);
void draw_chosen_scene(PanelContext& c, LectureEditor& editor, scene::Box box);
// The figures begin at `margin`, and the bar at `bar_left`.
void draw_time_bar(PanelContext& c, LectureEditor& editor, const scene::Box& box, float margin,
                   float bar_left);

// --- parts.cc
scene::Style strong_text(const Surface& s);
scene::Style soft_text(const Surface& s, scene::Anchor anchor = scene::Anchor::kStart);
// Draws one line whose middle is at `y`. Returns its right end.
float put_line(Surface& s, float x, float y, const std::string& text, float room,
               const scene::Style& style);
// The box stands at the left of `area`, all of which takes the click.
bool check_box(Surface& s, const std::string& name, const scene::Box& area, bool on);
void draw_small_sight(Surface& s, const scene::Box& box, float radius,
                      const presenting::Sight* sight);

struct Field {
  std::string name;
  scene::Box box;
  std::string value;
  scene::Style style;  // while the field is not being edited
  std::string hint{};
  bool focus = false;
};
// Both return the new value in a frame in which the user has changed it. An empty number is 0.
std::optional<std::string> title_field(Surface& s, LectureView& view, const Field& field);
std::optional<std::size_t> minutes_field(Surface& s, LectureView& view, const std::string& name,
                                         const scene::Box& box, std::uint64_t minutes);

}  // namespace lecture_screen
}  // namespace ui
