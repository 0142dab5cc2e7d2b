// Explains the scenario's verdict beside the frames.
#pragma once

namespace ui {

class Diagnosing {};

}  // namespace ui
