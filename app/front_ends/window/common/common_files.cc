// Opens and writes files, or finds the feature that does.
#include <filesystem>

#include "app/checking/file_kinds/file_kind.h"
#include "app/checking/file_kinds/wrong_file.h"
#include "app/front_ends/window/common/common.h"
#include "app/simulation/session/link.h"
#include "app/support/files/text_file.h"

namespace ui {

Status naming_wrong_kind(const std::string& path, Status opened) {
  if (opened) return opened;
  const Error& error = opened.error();
  const file_kinds::WrongFile wrong = file_kinds::wrong_file(path, file_kinds::window_as_taker());
  if (!wrong.instead.empty()) return Error{error.code, wrong.instead};
  if (wrong.addition.empty()) return opened;
  return Error{error.code, tr("{1}; {2}", error.message, wrong.addition)};
}

std::optional<Status> Common::open_with_feature(const Opening& opening) {
  for (auto feature = features_.rbegin(); feature != features_.rend(); ++feature) {
    if (std::optional<Status> opened = (*feature)->open(opening)) return opened;
  }
  return std::nullopt;
}

Status Common::open_file(const std::string& path, const session::Target& at,
                         const std::string& core) {
  return naming_wrong_kind(path, open_by_name({path, at, core}));
}

Status Common::open_by_name(const Opening& opening) {
  const auto& [path, at, core, by_hand] = opening;
  std::error_code ignored;
  if (!kInBrowser && !session::is_link(path) &&
      (path.ends_with('/') || std::filesystem::is_directory(path, ignored)))
    return files_.open_folder(path, at, core);
  if (files_.offer_folder_of(path)) return ok();
  const std::string ending = files::ending_of(path);
  if (ending == ".scenario") return files_.open_scenario(path, at, core);
  if (ending == ".jsonl") return files_.open_trace(path, at);
  if (file_kinds::names_interaction(path)) return files_.open_interaction(path, at);
  if (std::optional<Status> opened = open_with_feature(opening)) return *std::move(opened);
  return files_.open_recording(path, at);
}

void Common::open_by_hand(const std::string& path) {
  if (open_with_feature({.path = path, .by_hand = true}) || files_.offer_folder_of(path)) return;
  open_instead_of(*this, files_, path);
}

void open_instead_of(Common& app, Work& replaced, const std::string& path) {
  replaced.leave([&app, path]() -> Status {
    // Reading from a pipe would freeze the window until the writer closes it.
    if (files::is_stream(path)) {
      return Error{Code::kIo, path + ": is a pipe; open it with raftarium FILE"};
    }
    return app.open_file(path);
  });
}

void Common::write(Writing what, const std::string& path) {
  if (Work* const work = leaving_.work_of(what)) return work->save_from_dialog(path);
  for (const auto& feature : features_) {
    if (feature->write(what, path)) return;
  }
}

void finish_saving(Common& app, const std::string& path, const Status& saved) {
  app.state().dialog.open = Dialog::kSave;
  close_dialog_if(app.state(), saved);
  if (saved) app.state().notice = tr("saved {1}", path);
}

Work& Common::shown_work() {
  for (auto feature = features_.rbegin(); feature != features_.rend(); ++feature) {
    if (Work* const work = (*feature)->shown_work()) return *work;
  }
  return files_;
}

}  // namespace ui
