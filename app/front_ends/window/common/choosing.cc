#include "app/front_ends/window/common/choosing.h"

#include <utility>

namespace ui {

using words::tr;

namespace {

os::FileQuestion question_of(const DialogState& dialog) {
  const TypedPath proposed = split_path(dialog.path);
  os::FileQuestion question;
  question.title = choosing_title(dialog);
  question.folder = proposed.folder;
  question.all = tr("All files");
  question.for_folder = chooses_folder(dialog);
  if (question.for_folder) return question;
  question.saving = dialog.open == Dialog::kSave;
  if (question.saving) {
    question.name = proposed.rest;
    question.kind = "*" + dialog.ending;
    question.endings = {dialog.ending.substr(1)};
  } else if (dialog.sought == Sought::kScenePicture) {
    question.kind = tr("PNG or JPEG picture");
    question.endings = {"png", "jpg", "jpeg", "PNG", "JPG"};
  } else if (dialog.sought == Sought::kSceneRun) {
    question.kind = tr("Recording, scenario, trace or story");
    question.endings = {"raftrec", "scenario", "jsonl", "md", "raftlesson"};
  } else {
    question.kind = tr("Runs, traces and lessons");
    question.endings = {"raftrec",  "scenario", "jsonl", "md",    "raftlesson",
                        "playlist", "raftlogs", "txt",   "sqlite"};
  }
  return question;
}

}  // namespace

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
  if (chooses_folder(dialog)) return SaveFile{answer.path};
  // The desktop's dialog has confirmed overwriting only for the name as typed. If we add an
  // extension, we must ask the user ourselves.
  const std::string whole = with_ending(answer.path, dialog.ending);
  return SaveFile{whole, whole == answer.path};
}

}  // namespace ui
