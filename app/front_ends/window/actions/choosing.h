// Choosing a file to open or to write. The desktop's own dialog is asked first, while the window
// goes on drawing. Where there is none, or it fails, the window's dialog lists folders and files.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/window/actions/requests.h"
#include "app/front_ends/window/state/ui_state.h"
#include "os/chooser.h"

namespace ui {

// `proposed`: a file to begin with. Without a folder it is put into the one that was used last.
void ask_which_file(UiState& state, const std::string& proposed);
void ask_where_to_write(UiState& state, Writing what, const std::string& proposed);
std::string choosing_title(const DialogState& dialog);
// Closes the dialog, or goes back to the one that has asked for the file.
void give_up_choosing(UiState& state);

// A bare name goes into the folder that was used last. In a browser it stays bare.
std::string in_last_folder(const UiState& state, const std::string& path);
void remember_folder_of(UiState& state, const std::string& file);

class Choosing {
 public:
  // `state` must outlive it.
  explicit Choosing(UiState& state) : state_(state) {}

  using Desktop = std::function<std::unique_ptr<os::Chooser>(const os::FileQuestion&)>;
  void set_desktop(Desktop desktop);

  // Each frame. Returns what follows from a file that was chosen on the desktop.
  std::optional<Request> follow();

 private:
  UiState& state_;
  Desktop desktop_;
  std::unique_ptr<os::Chooser> open_;
};

}  // namespace ui
