// Lets the user choose a file to open or write. The desktop's file dialog is tried first, while the
// window keeps drawing. If it is missing or fails, the window shows its own dialog.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/window/common/requests.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/support/os/chooser.h"

namespace ui {

class Choosing {
 public:
  // `state` must outlive this object.
  explicit Choosing(UiState& state) : state_(state) {}

  using Desktop = std::function<std::unique_ptr<os::Chooser>(const os::FileQuestion&)>;
  void set_desktop(Desktop desktop);

  // Call once per frame. Returns a request once the user has chosen a file in the desktop's dialog.
  std::optional<Request> follow();

 private:
  UiState& state_;
  Desktop desktop_;
  std::unique_ptr<os::Chooser> open_;
};

}  // namespace ui
