// Describes the picture in words, for screen readers.
#pragma once

#include <string>

namespace ui {
class App;
}

namespace web {

// Returns {"now":"…","events":["…",…],"nodes":["…",…]}. "now" describes the current moment,
// "events" the latest events (oldest first), and "nodes" has a sentence for each node.
std::string description(ui::App& app);

}  // namespace web
