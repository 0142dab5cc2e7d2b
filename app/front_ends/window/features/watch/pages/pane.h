// The right pane, and what its pages share.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/window/common/panels.h"

namespace ui {

void draw_right_pane(PanelContext& c);
// One page, without the tabs.
void draw_page(PanelContext& c, Page page, const scene::Box& box);
// The page "Faults" at the left of a wide window.
void draw_faults_pane(PanelContext& c);
// The list of requests in the history view.
void draw_request_list(PanelContext& c, Surface& s, const scene::Box& box);
void draw_mistake_switches(PanelContext& c, Column& page);

// The pages of a selected link, message or fact.
void draw_link_page(PanelContext& c, Column& page);
void draw_message_page(PanelContext& c, Column& page);
void draw_fact_page(PanelContext& c, Column& page);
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
};
// Draws four figures per row, each below its label.
void draw_figures(const PanelContext& c, Column& page, const std::vector<Figure>& figures);
// A list of facts. A click chooses one. The facts in `marked` are drawn in the colour of danger.
// `name` is the prefix of the rows' widget names.
void draw_chain(PanelContext& c, Column& page, const std::string& name,
                const std::vector<const sim::Fact*>& chain,
                const std::vector<std::uint64_t>& marked);

// The English title of the tab that shows what is selected.
const char* selection_title(const PanelContext& c);
std::string bytes_text(std::uint64_t bytes);
// Translates `one` or `many`, with the count as {1}.
std::string count_text(std::uint64_t count, const char* one, const char* many);
// Formats a ratio as a fraction, such as "1/20". Returns "0" if the ratio is zero.
std::string ratio_text(const sim::Ratio& ratio);
// Returns null if the two nodes have no link.
const sim::LinkView* link_between(const sim::ClusterView& view, raft::NodeId from, raft::NodeId to);

}  // namespace ui
