// The panels of lessons, puzzles and lectures, and the welcome card.
#pragma once

#include "app/front_ends/window/panels/panels.h"

namespace ui {

void draw_lesson(PanelContext& c, LessonRun& run);
// What the lesson asks to look at: on the stage over the ring, and frames around panels.
void draw_ring_focus(PanelContext& c, Surface& s, const scene::RingLayout& ring);
void draw_panel_focus(PanelContext& c);
std::vector<std::uint64_t> focused_entries(const PanelContext& c);
void draw_lesson_list(PanelContext& c);
void draw_puzzle(PanelContext& c, PuzzleRun& run);
void draw_puzzle_list(PanelContext& c);
// About a question that is asked again: which it is, when it comes back, and the way to the next.
void draw_asked_again(PanelContext& c, const scene::Box& box);
void draw_lesson_bar(PanelContext& c);
// What only the lecturer sees: instead of the window's panels, or as a pane.
void draw_notes(PanelContext& c);
void draw_notes_pane(PanelContext& c, const scene::Box& box);
// What the lesson says and asks, for the last row.
void draw_question(PanelContext& c, const scene::Box& box);
// The room that the card of the first start needs below the ring, where no logs are.
inline constexpr float kWelcomeFoot = 192;
void draw_welcome(PanelContext& c);
void draw_tour(PanelContext& c);

// What panes and lists in the lesson's place share.
// The left and right margin.
float guide_margin(const Layout& layout);
// Where one is, how far one has come, and the title. Returns the baseline below.
float draw_guide_head(Surface& s, float x, float w, const std::string& place,
                      const std::string& progress, const std::string& title);
// The title of a list, and the key that opens and closes it. Returns where the list begins.
float draw_list_head(PanelContext& c, Surface& s, const std::string& name, const std::string& title,
                     Action toggle);
// The ground of a row and its number. `open`: it is what one plays now.
Touch draw_list_row(Surface& s, const std::string& name, const scene::Box& box,
                    const std::string& number, bool open);
// Ends what is `height` high: scrolls, and has a line between it and the stage.
void end_guide_pane(const PanelContext& c, Surface& s, float height);

}  // namespace ui
