// The chain of an answer, as Why and Result show it.
#pragma once

#include <string>

#include "app/explaining/why/chain.h"
#include "app/front_ends/window/common/panels.h"

namespace ui {

// Each of these draws nothing if the chain has nothing to show.
void draw_principles(Column& page, const why::Chain& chain);
// The newest link comes first. `name` begins the names of the links' buttons.
void draw_chain(const PanelContext& c, Column& page, const std::string& name,
                const why::Chain& chain);

}  // namespace ui
