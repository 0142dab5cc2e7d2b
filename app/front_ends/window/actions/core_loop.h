// Builds the user's own core and plays the scenario again, whenever its source is saved.
#pragma once

namespace ui {

class CoreLoop {};

}  // namespace ui
