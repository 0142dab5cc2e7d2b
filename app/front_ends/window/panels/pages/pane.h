// The right pane, and what its pages share.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/window/panels/panels.h"

namespace ui {

void draw_right_pane(PanelContext& c);
// The page "Faults" at the left of a wide window.
void draw_faults_pane(PanelContext& c);
// Draws a page into a pane that scrolls. `name` names the pane's ImGui window.
void draw_scrolling(PanelContext& c, std::string_view name, const scene::Box& box, DrawPage draw);

// Returns true if the page "Events" lists only turning points. Lessons need every event.
bool shows_moments(const PanelContext& c);
void draw_moments(PanelContext& c, Column& page);
void draw_mistake_switches(PanelContext& c, Column& page);

// The inspector's pages for a link, a message and a fact.
void draw_link_inspector(PanelContext& c, Column& page);
void draw_message_inspector(PanelContext& c, Column& page);
void draw_fact_inspector(PanelContext& c, Column& page);
// For a message of a trace: the line that sent it, and what both servers knew.
void draw_knowledge(const PanelContext& c, Column& page, std::uint64_t message);
// What a leader knows about its followers, and the commit index that follows from it.
void draw_followers(PanelContext& c, Column& page, const sim::NodeView& node);
// The buttons that ask questions about a node.
void draw_node_questions(PanelContext& c, Column& page, const sim::NodeView& node);
// REQUIRES: `message.wire` is not null.
void draw_wire_bytes(Column& page, const sim::MessageView& message);
// The button that switches the network between passing C++ objects and encoded bytes.
void draw_wire_choice(PanelContext& c, Column& page, const sim::MessageView& message);

// A placeholder for something that a lesson hides until its question is answered.
void draw_covered_note(Column& page);
// If the run has no data for this part, says why and returns true.
bool draw_why_missing(const PanelContext& c, Column& page, Part part);
// Says that the page is empty, and suggests `put x 1`.
void draw_put_hint(Column& page, const std::string& empty, const std::string& effect);

struct Figure {
  std::string label, value;
  bool changed = false;  // the last event changed it
};
// Draws four figures per row, each below its label. Returns the box around them.
scene::Box draw_figures(const PanelContext& c, Column& page, const std::vector<Figure>& figures,
                        bool large = false);
// A list of facts. A click chooses one. The facts in `marked` are drawn in the colour of danger.
// `name` is the prefix of the rows' widget names.
void draw_chain(PanelContext& c, Column& page, const std::string& name,
                const std::vector<const sim::Fact*>& chain,
                const std::vector<std::uint64_t>& marked);
// Draws a line for each key in the node's store. Each line ends with the label `from` and the log
// index of the key's last write. With `ask`, a click on the label calls it with the key.
void draw_keys(Column& page, const sim::NodeView& node, const std::string& from,
               const std::function<void(const std::string&)>& ask = {});

// Translates `one` or `many`, with the count as {1}.
std::string count_text(std::uint64_t count, const char* one, const char* many);
// Formats a ratio as a fraction, such as "1/20". Returns "0" if the ratio is zero.
std::string ratio_text(const sim::Ratio& ratio);
// Returns null if the two nodes have no link.
const sim::LinkView* link_between(const sim::ClusterView& view, raft::NodeId from, raft::NodeId to);

}  // namespace ui
