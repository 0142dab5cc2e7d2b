#include "app/front_ends/window/common/panel_context.h"

#include <utility>

namespace ui {

std::function<void()> PanelContext::sends(Request request) const {
  return [&to = out, request = std::move(request)] { to.push_back(request); };
}

}  // namespace ui
