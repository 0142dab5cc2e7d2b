// Nobody shall see boxes where letters belong: characters that are drawn for the first time, such
// as pasted Chinese, are loaded before the frame is shown.
#pragma once

#include <functional>

#include "raft/result.h"

namespace ui {

class App;

// Behind App::frame(): draws the frame once more, as long as it has characters that the fonts have
// not. No time passes. `loaded` is called when the font atlas is another one than before.
Status complete_frame(App& app, float width, float height, const std::function<void()>& loaded);

}  // namespace ui
