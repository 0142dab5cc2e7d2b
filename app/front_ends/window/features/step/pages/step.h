// The panes of the mode Step.
#pragma once

#include <string>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/step/stepping.h"

namespace ui {

// --- step_panes.cc
// The right pane. In a small window its tabs also hold the scenario and the stops.
void draw_step_pane(PanelContext& c, scene::Box rest);
// The parts of the tab Decision share these.
void draw_step_divider(Column& page);
void draw_step_section(Column& page, const std::string& title);
// A yellow remark on how the paper or TinyKV differs. An empty one adds nothing.
void draw_remark(Column& page, const words::Phrase& remark);
Piece named_value(const Column& page, const std::string& name, const std::string& value);
Piece link_to_event(const PanelContext& c, const Column& page, const std::string& name,
                    const step::Link& link);
// The same with the event's tick as its text.
Piece link_to_tick(const PanelContext& c, const std::string& name, const sim::Position& at,
                   Tip tip);

// --- step_tick.cc
void draw_step_tick(PanelContext& c, Column& page);

// --- step_rules.cc
void draw_step_input(PanelContext& c, Column& page, const step::Account& account);
void draw_step_rules(PanelContext& c, Column& page, const step::Account& account,
                     const step::NodeAccount& node);
// Translates "figure 2" and "thesis 3.10".
std::string cite_words(std::string_view cite);

// --- step_findings.cc
void draw_step_findings(PanelContext& c, Column& page);

// --- step_state.cc
void draw_step_state(const PanelContext& c, Column& page, const step::NodeAccount& node);
void draw_tick_changes(PanelContext& c, Column& page, const step::TickAccount& tick);

// --- step_source.cc
// The lines of an own core or a trace.
void draw_step_source(PanelContext& c, Column& page);

// --- step_ready.cc
void draw_step_ready(PanelContext& c, Column& page, const step::Account& account,
                     const step::NodeAccount& node);

// --- stops.cc
// The row of step::stop_kinds()[place]. `prefix` begins its widget's name.
void draw_stop_kind(PanelContext& c, Column& page, const std::string& prefix, std::size_t place);
// draw_stop_list() also draws the menu of nodes, so only draw_stop_choices() can be measured.
void draw_stop_choices(PanelContext& c, Column& page);
void draw_stop_list(PanelContext& c, Column& page);
// The words beside the title of the fold Stops, such as "when an append is refused, and 3 more".
std::string stops_summary(const PanelContext& c);

}  // namespace ui
