#include "app/front_ends/window/platform/settling.h"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>

#include "app/front_ends/window/widgets/imgui_versions.h"

namespace ui {
namespace {

std::size_t hash_of_vertices(const ImDrawData& frame) {
  std::size_t hash = 0;
  for (const ImDrawList* list : imgui::lists_of(frame)) {
    const std::string_view bytes(reinterpret_cast<const char*>(list->VtxBuffer.Data),
                                 static_cast<std::size_t>(list->VtxBuffer.size_in_bytes()));
    hash = 31 * hash + std::hash<std::string_view>()(bytes);
  }
  return hash;
}

}  // namespace

void Settling::drawn(const ImDrawData& frame) {
  left_ = std::max(0, left_ - 1);
  // Only the last two frames are compared, so a window whose time runs pays nothing.
  if (left_ > 1) return;
  const std::size_t now = hash_of_vertices(frame);
  if (std::exchange(picture_, now) != now && left_ == 0) left_ = kAfterChange;
}

}  // namespace ui
