#include "app/front_ends/window/actions/lecture_slides.h"

#include <filesystem>
#include <optional>

#include "app/front_ends/window/state/file_dialog.h"
#include "app/support/files/new_file.h"
#include "os/paths.h"

namespace ui {

void LectureSlides::ask(const std::string& playlist) {
  if (busy()) {
    state_.notice = words::tr("Writing {1}…", path_);
    return;
  }
  playlist_ = playlist;
  ask_where_to_write(state_, Writing::kSlides,
                     std::filesystem::path(playlist).stem().string() + ".pdf");
}

Status LectureSlides::begin(const std::string& path) {
  path_ = os::absolute(path);
  RAFT_TRY(files::check_can_write(path_));
  RAFT_TRY_ASSIGN(outcome_,
                  start_own_command({"export", playlist_, "--slides", path_, "--lang",
                                     std::string(words::language_name(state_.language))}));
  remember_folder_of(state_, path_);
  state_.notice = words::tr("Writing {1}…", path_);
  return ok();
}

void LectureSlides::follow() {
  const std::optional<Status> done = busy() ? outcome_() : std::nullopt;
  if (!done) return;
  outcome_ = nullptr;
  state_.notice = *done ? words::tr("exported to {1}", path_) : done->error().message;
}

}  // namespace ui
