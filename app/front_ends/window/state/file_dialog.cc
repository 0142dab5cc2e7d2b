#include "app/front_ends/window/state/file_dialog.h"

#include <filesystem>

#include "app/front_ends/window/state/outside.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"

namespace ui {

using words::tr;

namespace {

void begin_choosing(UiState& state, Dialog which, const std::string& proposed) {
  show_dialog(state, which);
  DialogState& dialog = state.dialog;
  dialog.path = in_last_folder(state, proposed);
  dialog.on_desktop = state.desktop_chooses;
  dialog.select_name = true;
  dialog.listed = false;
}

Dialog dialog_that_writes(Writing what) {
  if (what == Writing::kFolder) return Dialog::kKeepFolder;
  if (what == Writing::kExport) return Dialog::kExport;
  if (what == Writing::kAnswers) return Dialog::kHandIn;
  return what == Writing::kExercises || what == Writing::kKey ? Dialog::kExercises : Dialog::kNone;
}

}  // namespace

std::string choosing_title(const DialogState& dialog) {
  if (dialog.open == Dialog::kOpen && dialog.sought == Sought::kScenePicture)
    return tr("Add a picture");
  if (dialog.open == Dialog::kOpen)
    return dialog.sought == Sought::kAnything ? tr("Open") : tr("Add a scene");
  if (dialog.writing == Writing::kLecture) return tr("Save the lecture");
  if (dialog.writing == Writing::kFolder) return tr("Choose a folder");
  if (dialog.writing == Writing::kExport) return tr("Share");
  if (dialog.writing == Writing::kAnswers) return tr("Hand in");
  if (dialog.writing == Writing::kTallies) return tr("Save the tallies");
  if (dialog.writing == Writing::kDatabase) return tr("Save the database");
  if (dialog.writing == Writing::kExercises) return tr("Make exercises");
  if (dialog.writing == Writing::kDrawing) return tr("Save the drawing");
  if (dialog.writing == Writing::kStory) return tr("Save the story");
  if (dialog.ending == ".scenario") return tr("Save the scenario");
  if (dialog.writing == Writing::kKey) return tr("Save the key");
  return files::names_lesson(dialog.path) ? tr("Save as lesson") : tr("Save recording");
}

void ask_which_file(UiState& state, const std::string& proposed, Sought what) {
  state.dialog.sought = what;
  state.dialog.ending.clear();
  begin_choosing(state, Dialog::kOpen, proposed);
}

void ask_where_to_write(UiState& state, Writing what, const std::string& proposed) {
  state.dialog.writing = what;
  const std::string ending = files::ending_of(proposed);
  state.dialog.ending = ending.size() > 1 ? ending : ".raftrec";
  begin_choosing(state, Dialog::kSave, proposed);
}

void ask_which_folder(UiState& state, const std::string& proposed) {
  state.dialog.writing = Writing::kFolder;
  state.dialog.ending.clear();
  begin_choosing(state, Dialog::kSave, split_path(meant_path(proposed)).folder);
}

bool chooses_folder(const DialogState& dialog) {
  return dialog.open == Dialog::kSave && dialog.writing == Writing::kFolder;
}

void give_up_choosing(UiState& state) {
  DialogState& dialog = state.dialog;
  const bool writes = dialog.open == Dialog::kSave || dialog.open == Dialog::kOverwrite;
  dialog.open = writes ? dialog_that_writes(dialog.writing) : Dialog::kNone;
  dialog.on_desktop = false;
  dialog.error.clear();
}

std::string in_last_folder(const UiState& state, const std::string& path) {
  namespace fs = std::filesystem;
  if (kInBrowser) return path;
  std::error_code error;
  const bool bare = path.find_first_of(os::kSeparators) == std::string::npos;
  const bool known = fs::is_directory(state.folder, error);
  return os::absolute(bare && known ? os::text_of(fs::path(state.folder) / path) : path);
}

void remember_folder_of(UiState& state, const std::string& file) {
  if (!kInBrowser)
    state.folder = os::text_of(std::filesystem::path(os::absolute(file)).parent_path());
}

}  // namespace ui
