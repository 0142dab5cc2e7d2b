// Connects the bar, the buttons and the drags on the class picture to the window's run.
#pragma once

namespace ui {

class Acting {};

}  // namespace ui
