// The sheet that opens when a node is tapped on a phone, and the buttons that lie over the nodes.
#pragma once

#include <string>

#include "app/front_ends/pages/canvas.h"

namespace pages {

// Each action is a button that sends "run COMMANDS".
std::string sheet_html(session::Session& session, const sim::NodeView& node);

// Invisible buttons that send "choose N", so that fingers, keys and screen readers reach the nodes.
std::string handles_html(const Canvas& canvas);

}  // namespace pages
