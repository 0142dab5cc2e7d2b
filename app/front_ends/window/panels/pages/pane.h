// The right pane, and the parts that its pages share.
#pragma once

#include "app/front_ends/window/panels/panels.h"

namespace ui {

// Instead of all events. Lessons point at single ones.
bool shows_moments(const PanelContext& c);
void draw_moments(PanelContext& c, const scene::Box& box);
void draw_right_pane(PanelContext& c);
void draw_faults_pane(PanelContext& c);
float draw_mistake_switches(PanelContext& c, Surface& s, float x, float y, float w);

// What the inspector shows of a node, a message or a fact: drawn from `y` on, the height is
// returned.
float draw_inspector(PanelContext& c, Surface& s, float y);
float draw_message_inspector(PanelContext& c, Surface& s, float y);
// Its parts on how the message travels: the bytes, instead of its entries, and what changes it.
// REQUIRES of the first: `message.wire` is not null.
float draw_wire_bytes(PanelContext& c, Surface& s, const sim::MessageView& message, float y);
float draw_wire_choice(PanelContext& c, Surface& s, const sim::MessageView& message, float y);
float draw_fact_inspector(PanelContext& c, Surface& s, float y);

// Shared by several.
// In the place of something that a lesson keeps covered; returns the baseline below.
float draw_covered_note(Surface& s, float x, float y, float w);
// scene::draw_fact_sign(), or a question mark.
void draw_sign(PanelContext& c, Surface& s, float x, float y, const sim::Fact& fact, float r);
struct Figure {
  std::string label, value;
  bool changed = false;
};
void draw_figures(Surface& s, float x, float y, const std::vector<Figure>& figures, int per_row,
                  float dx, float dy, float size);
void draw_rule(Surface& s, float x, float y, float w);
void draw_section(Surface& s, float x, float y, float w, const std::string& title,
                  const std::string& right = "");
// Facts below each other, newest first; a click chooses one. `marked`: those that contradict.
// `name` tells the list from others. Returns the height used.
float draw_chain(PanelContext& c, Surface& s, const std::string& name, float x, float y, float w,
                 const std::vector<const sim::Fact*>& chain,
                 const std::vector<std::uint64_t>& marked);

}  // namespace ui
