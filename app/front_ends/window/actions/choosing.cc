#include "app/front_ends/window/actions/choosing.h"

#include <filesystem>
#include <utility>

#include "app/front_ends/window/platform/outside.h"
#include "app/support/files/text_file.h"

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

os::FileQuestion question_of(const DialogState& dialog) {
  const TypedPath proposed = split_path(dialog.path);
  os::FileQuestion question;
  question.title = choosing_title(dialog);
  question.folder = proposed.folder;
  question.all = tr("All files");
  question.saving = dialog.open == Dialog::kSave;
  if (question.saving) {
    question.name = proposed.rest;
    question.kind = "*" + dialog.ending;
    question.endings = {dialog.ending.substr(1)};
  } else {
    question.kind = tr("Runs, traces and lessons");
    question.endings = {"raftrec", "scenario", "jsonl", "md", "raftlesson", "playlist", "txt"};
  }
  return question;
}

}  // namespace

std::string choosing_title(const DialogState& dialog) {
  if (dialog.open == Dialog::kOpen) return tr("Open");
  if (dialog.writing == Writing::kExport) return tr("Export");
  if (dialog.writing == Writing::kAnswers) return tr("Hand in");
  if (dialog.writing == Writing::kTallies) return tr("Save the tallies");
  return files::names_lesson(dialog.path) ? tr("Save as lesson") : tr("Save recording");
}

void ask_which_file(UiState& state, const std::string& proposed) {
  state.dialog.ending.clear();
  begin_choosing(state, Dialog::kOpen, proposed);
}

void ask_where_to_write(UiState& state, Writing what, const std::string& proposed) {
  state.dialog.writing = what;
  const std::string ending = files::ending_of(proposed);
  state.dialog.ending = ending.size() > 1 ? ending : ".raftrec";
  begin_choosing(state, Dialog::kSave, proposed);
}

void give_up_choosing(UiState& state) {
  DialogState& dialog = state.dialog;
  const bool writes = dialog.open == Dialog::kSave || dialog.open == Dialog::kOverwrite;
  dialog.open = !writes                               ? Dialog::kNone
                : dialog.writing == Writing::kExport  ? Dialog::kExport
                : dialog.writing == Writing::kAnswers ? Dialog::kHandIn
                                                      : Dialog::kNone;
  dialog.on_desktop = false;
  dialog.error.clear();
}

std::string in_last_folder(const UiState& state, const std::string& path) {
  namespace fs = std::filesystem;
  if (kInBrowser) return path;
  std::error_code error;
  const bool bare = path.find('/') == std::string::npos;
  const bool known = fs::is_directory(state.folder, error);
  return absolute_path(bare && known ? (fs::path(state.folder) / path).string() : path);
}

void remember_folder_of(UiState& state, const std::string& file) {
  if (!kInBrowser) state.folder = std::filesystem::path(absolute_path(file)).parent_path().string();
}

void Choosing::set_desktop(Desktop desktop) {
  desktop_ = std::move(desktop);
  state_.desktop_chooses = desktop_ != nullptr;
}

std::optional<Request> Choosing::follow() {
  DialogState& dialog = state_.dialog;
  if (dialog.open != Dialog::kOpen && dialog.open != Dialog::kSave) dialog.on_desktop = false;
  if (!dialog.on_desktop) {
    open_.reset();
    return std::nullopt;
  }
  if (open_ == nullptr) open_ = desktop_(question_of(dialog));
  const os::FileAnswer answer = open_->poll();
  if (answer.kind == os::FileAnswer::Kind::kNotYet) return std::nullopt;
  open_.reset();
  if (answer.kind == os::FileAnswer::Kind::kCancelled) {
    give_up_choosing(state_);
    return std::nullopt;
  }
  // Switch to the window's own dialog. It is the fallback, and it shows any error about the file.
  dialog.on_desktop = false;
  dialog.fresh = dialog.select_name = true;
  if (answer.kind == os::FileAnswer::Kind::kFailed) return std::nullopt;
  dialog.path = answer.path;
  if (dialog.open == Dialog::kOpen) return OpenFile{answer.path};
  // The desktop's dialog has confirmed overwriting only for the name as typed. If we add an
  // extension, we must ask the user ourselves.
  const std::string whole = with_ending(answer.path, dialog.ending);
  return SaveFile{whole, whole == answer.path};
}

}  // namespace ui
