// The sheet that opens when a node is tapped on a phone, and the buttons that lie over the nodes.
#pragma once

#include <string>

#include "app/front_ends/pages/stage.h"

namespace pages {

// Each action is a button that sends "run COMMANDS". `value` is what a client would write next.
std::string sheet_html(session::Session& session, const sim::NodeView& node, std::uint64_t value);

// Invisible buttons that send "choose N", so that fingers, keys and screen readers reach the nodes.
std::string handles_html(const Stage& stage);

}  // namespace pages
