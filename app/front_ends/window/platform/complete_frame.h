// Loads missing characters, such as pasted Chinese, before a frame is shown. Otherwise the user
// would see boxes in their place.
#pragma once

#include <functional>

#include "raft/result.h"

namespace ui {

class App;

// Call after App::frame(). Redraws the frame while it uses characters that are not loaded, without
// advancing time. Calls `loaded` after each rebuild of the font atlas.
Status complete_frame(App& app, float width, float height, const std::function<void()>& loaded);

}  // namespace ui
