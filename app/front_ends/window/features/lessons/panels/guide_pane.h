// The pane that lessons and puzzles share: text that scrolls, and strips below it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/common/panels.h"
#include "app/teaching/lesson/older_rules.h"

namespace ui {

// Text styles that this pane needs beyond those in `Type`.
struct GuideType {
  explicit GuideType(const PanelContext& c);

  scene::Style prose;   // smaller in a small window
  scene::Style remark;  // hints and comments
  scene::Style lead;    // a step's title, a puzzle's task
  scene::Style row;     // a row of a list
  scene::Style note;    // labels, and what a card adds
};

// A part of the pane that does not scroll with the text.
struct GuideStrip {
  const char* id;  // the name of its ImGui window
  scene::Color background;
  Column::Content content;
  Gap padding = Gap::kSmall;  // above and below the content
  bool ruled = false;         // has a line at its top
};

// Draws the text with the strips fixed below it; the last strip is at the bottom. If a strip would
// leave too little room for the text, it scrolls with the text instead.
void show_guide_pane(PanelContext& c, const char* id, const Column::Content& text,
                     std::vector<GuideStrip> strips = {});
void show_guide_strip(PanelContext& c, const scene::Box& box, const GuideStrip& strip);
// The strip at the bottom, with buttons from footer_button().
GuideStrip guide_footer(const PanelContext& c, const char* id, Pieces buttons);
Piece footer_button(const PanelContext& c, std::string name, ButtonOptions options, Action action);

// Adds a strip if the file plays under old rules, or if it fails and older rules can be offered.
void add_rules_strip(const PanelContext& c, const std::string& path, std::uint64_t rules,
                     const std::optional<lesson::Outdated>& outdated,
                     std::vector<GuideStrip>& strips);

// True if this click follows another at once. It must not hit the next step's button.
bool is_second_click(const PanelContext& c);
// Like PanelContext::sends(), but a double click counts once.
Callback once(const PanelContext& c, Request request);

}  // namespace ui
