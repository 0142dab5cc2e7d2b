#pragma once

#include <cstdint>

namespace ui {

// What the shown run must support for an action. A trace supports neither commands nor saving.
enum class Needs : std::uint8_t { kNothing, kActing, kSaving };

}  // namespace ui
