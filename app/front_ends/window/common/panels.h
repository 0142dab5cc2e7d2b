// Every panel is a function. It gets the cluster's view and the window's state, draws, and sends
// requests through the outbox. This header has what all panels need.
#pragma once

#include <string>
#include <string_view>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/common/panel_context.h"
#include "app/front_ends/window/state/layout.h"
#include "app/front_ends/window/state/shown_run.h"
#include "app/front_ends/window/widgets/column.h"
#include "app/front_ends/window/widgets/keys.h"

namespace ui {

// Left and right margin of panes.
inline float pane_margin(const Layout& layout) {
  constexpr float kNarrowPane = 360;
  return layout.tabbed || (layout.has_pane && layout.pane.w < kNarrowPane) ? 16.0F : 24.0F;
}

using DrawPage = void (*)(PanelContext& c, Column& page);
// Draws a page into a pane that scrolls. `name` names the pane's ImGui window.
void draw_scrolling(PanelContext& c, std::string_view name, const scene::Box& box, DrawPage draw);
// Takes as much from the bottom of `rest` as the content needs.
void draw_foot(PanelContext& c, const char* id, scene::Box& rest, const Column::Content& content);
// A button with the action's label and tooltip, unless the options have their own.
Piece action_button(PanelContext& c, Action action, ButtonOptions options = {});
// The cross that closes a pane, as Esc does.
Piece close_button(const scene::Theme& t, std::string name, Callback close);
MenuItem menu_item_of(const PanelContext& c, const ActionInfo& row);
// Draws what a build or a core printed when it failed.
void draw_failed_output(Column& card, const std::vector<std::string>& lines);
// Keys and values can be very long.
std::string short_value(const std::string& text);

// Covers the window while it waits for the user's own core.
void draw_waiting(const Gui& gui, const Waiting& waiting);

}  // namespace ui
