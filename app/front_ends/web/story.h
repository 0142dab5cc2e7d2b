// Describes the picture in words, for screen readers.
#pragma once

#include <string>

namespace ui {
class App;
}

namespace web {

// {"now":"…","events":["…",…],"nodes":["…",…]}: the moment with what happened last, the newest
// events, oldest first, and a sentence for each node.
std::string story(ui::App& app);

}  // namespace web
