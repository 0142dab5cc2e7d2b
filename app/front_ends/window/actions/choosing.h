// Lets the user choose a file to open or write. The desktop's file dialog is tried first, while the
// window keeps drawing. If it is missing or fails, the window shows its own dialog.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/window/actions/requests.h"
#include "app/front_ends/window/state/ui_state.h"
#include "os/chooser.h"

namespace ui {

// `proposed` is the initial path. A bare file name is placed in the last used folder.
void ask_which_file(UiState& state, const std::string& proposed);
void ask_where_to_write(UiState& state, Writing what, const std::string& proposed);
std::string choosing_title(const DialogState& dialog);
// Closes the file dialog, and returns to the dialog that opened it, if any.
void give_up_choosing(UiState& state);

// Returns the absolute path, with a bare file name placed in the last used folder. In a browser,
// returns `path` unchanged.
std::string in_last_folder(const UiState& state, const std::string& path);
void remember_folder_of(UiState& state, const std::string& file);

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
