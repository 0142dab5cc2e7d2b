// The sheet "What if…" in Watch. presenting/what_if.h decides its rows and their commands.
#pragma once

#include <string>

#include "app/front_ends/window/common/panels.h"

namespace ui {

struct WhatIfPane {
  bool open = false;
  scene::Box box{};  // where it was last drawn
};

struct PressInSheet {
  std::string button;
};
void carry_out(const PressInSheet& ask, Common& app);

// False where the run belongs to something else, such as a lesson or Step's scenario.
bool offers_what_if(const UiState& state);
void draw_what_if_pane(PanelContext& c);
// Opens New run with the cluster of `view`, in this dialect.
void offer_new_run(UiState& state, const sim::ClusterView& view, raft::Dialect dialect);
// Returns the box of the logs. They make room for the sheet, which would cover their stores.
scene::Box logs_beside_sheet(PanelContext& c);

}  // namespace ui
