// The chain of an answer, as Why and Result show it.
#pragma once

#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "app/explaining/why/answer.h"
#include "app/front_ends/window/common/panels.h"

namespace ui {

// Draws Try without, below a link's command. It gets the name for its button.
using DrawTrial = std::function<void(Column&, const std::string&, const why::Link&)>;

// Each of these draws nothing if it has nothing to show. `name` begins the names of the widgets.
void draw_principles(Column& page, const why::Chain& chain);
// The newest link comes first. A click on a link asks it, and one on its tick goes there. If the
// chain is higher than `room`, its lesser links leave their details to their tooltips.
void draw_chain(const PanelContext& c, Column& page, const std::string& name,
                const why::Chain& chain, const DrawTrial& draw_trial,
                float room = std::numeric_limits<float>::infinity());
// Lists the latest of these events, oldest first. A click on one goes there.
void draw_timed_events(const PanelContext& c, Column& page, const std::string& name,
                       const words::Phrase& title, const std::vector<why::Cause>& events,
                       bool as_sentences);

}  // namespace ui
