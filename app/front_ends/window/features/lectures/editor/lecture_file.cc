#include "app/front_ends/window/features/lectures/editor/lecture_file.h"

#include <algorithm>
#include <filesystem>
#include <random>
#include <set>
#include <utility>

#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/recent.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/files/zip.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"

namespace ui {
namespace {

constexpr const char* kHoldingPrefix = "/held-";

void remove_holding_folders(const std::vector<std::string>& folders) {
  std::error_code ignored;
  for (const std::string& folder : folders) std::filesystem::remove_all(folder, ignored);
}

Status check_playlist_size(const std::string& text) {
  if (text.size() <= lesson::kMaxPlaylistBytes) return ok();
  return Error{Code::kInvalidArgument, words::tr("A lecture holds at most {1}. Shorten its texts",
                                                 files::size_text(lesson::kMaxPlaylistBytes))};
}

// A download cannot make a folder, so a lecture that has one also comes as a zip file.
Status download_scene_files(const own_lecture::LectureDraft& draft) {
  const std::string folder = split_path(draft.file()).folder;
  std::set<std::string> all = draft.own_files();
  const auto lies_beside = [&](const std::string& file) {
    return split_path(file).folder == folder;
  };
  if (std::all_of(all.begin(), all.end(), lies_beside)) {
    for (const std::string& file : all) hand_over(file);
    return ok();
  }
  all.insert(draft.file());
  std::vector<files::ZipMember> members;
  for (const std::string& file : all) {
    RAFT_TRY_ASSIGN(std::string bytes, files::read_file(file, session::kMaxFileBytes));
    if (file.starts_with(folder)) members.push_back({file.substr(folder.size()), std::move(bytes)});
  }
  RAFT_TRY(files::write_file(draft.file() + ".zip", files::zipped(members)));
  hand_over(draft.file() + ".zip");
  return ok();
}

}  // namespace

void note_own_lecture(UiState& state, const std::string& path) {
  if (lesson::comes_along(path) || !files::stamp_of_file(path).exists) return;
  const std::string entry = os::normal(os::absolute(path));
  std::erase(state.lectures, entry);
  state.lectures.insert(state.lectures.begin(), entry);
  if (state.lectures.size() > kMostOwnLectures) state.lectures.pop_back();
}

LectureFile::LectureFile(UiState& state, Leaving& leaving, std::function<void()> shows)
    : TextWork(state, leaving, Writing::kLecture, ".playlist"), shows_(std::move(shows)) {
  begin_without_file();
}

std::string LectureFile::name() const {
  return now_.draft.title().empty() ? lesson::name_of(path()) : now_.draft.title();
}

std::string LectureFile::first_file_name() const {
  return stem_of_title(name(), "lecture") + ".playlist";
}

std::string LectureFile::title() const {
  return path().empty() ? first_file_name() : split_path(path()).rest;
}

std::vector<std::string> LectureFile::held_folders_of(
    const own_lecture::LectureDraft& draft) const {
  std::vector<std::string> found;
  if (folder().empty()) return found;
  const std::string prefix = os::normal(os::absolute(folder() + kHoldingPrefix));
  for (const own_lecture::DraftScene& one : draft.scenes()) {
    if (one.own_file.starts_with(prefix))
      found.push_back(one.own_file.substr(0, one.own_file.find('/', prefix.size())));
  }
  return found;
}

void LectureFile::replace_draft(own_lecture::LectureDraft draft) {
  std::vector<std::string> unused = std::exchange(held_, held_folders_of(draft));
  for (const std::string& used : held_) std::erase(unused, used);
  remove_holding_folders(unused);
  now_ = {std::move(draft)};
  history_ = {};
  unknown_ = now_.draft.unknown_line();
}

void LectureFile::start(own_lecture::LectureDraft draft) {
  replace_draft(std::move(draft));
  begin_without_file();
}

Status LectureFile::take(const std::string& text, const std::string& file) {
  RAFT_TRY_ASSIGN(own_lecture::LectureDraft draft, own_lecture::LectureDraft::read(text, file));
  replace_draft(std::move(draft));
  return ok();
}

Status LectureFile::change(Version next, bool joins) {
  const std::string after = next.draft.text();
  RAFT_TRY(check_playlist_size(after));
  next.chosen = std::min(next.chosen, std::max<std::size_t>(next.draft.scenes().size(), 1) - 1);
  const bool differs = after != text();
  std::swap(now_, next);
  if (!differs) return ok();
  history_.add(std::move(next), joins,
               after.size() + now_.draft.scenes().size() * sizeof(own_lecture::DraftScene));
  unknown_ = now_.draft.unknown_line();
  keep();
  return ok();
}

// The playlist may have been saved in another folder since this version was made.
void LectureFile::follow_change(const std::string& playlist) {
  now_.draft.belong_to(playlist);
  unknown_ = now_.draft.unknown_line();
  keep();
}

void LectureFile::undo() {
  const std::string playlist = now_.draft.file();
  if (history_.undo(now_)) follow_change(playlist);
}

void LectureFile::redo() {
  const std::string playlist = now_.draft.file();
  if (history_.redo(now_)) follow_change(playlist);
}

Result<std::string> LectureFile::make_scratch_folder() {
  RAFT_TRY_ASSIGN(files::ScratchFolder made, files::ScratchFolder::make("raftarium-lecture-"));
  return scratch_.emplace_back(std::move(made)).path();
}

Result<std::string> LectureFile::make_holding_folder() {
  if (folder().empty()) return make_scratch_folder();
  const std::string made =
      os::normal(os::absolute(folder() + kHoldingPrefix + std::to_string(std::random_device()())));
  RAFT_TRY(files::make_private_folder(made));
  return held_.emplace_back(made);
}

bool LectureFile::holds(const std::string& path) const {
  const auto has_it = [&path](const std::string& one) {
    return path.starts_with(os::normal(one) + "/");
  };
  return std::any_of(held_.begin(), held_.end(), has_it) ||
         std::any_of(scratch_.begin(), scratch_.end(),
                     [&has_it](const auto& one) { return has_it(one.path()); });
}

Result<std::string> LectureFile::write_rehearsal() {
  if (rehearsals_.empty()) {
    RAFT_TRY_ASSIGN(rehearsals_, make_scratch_folder());
  }
  const std::string playlist = rehearsals_ + "/" + title();
  own_lecture::LectureDraft copy = now_.draft;
  copy.comment_out_unknown();
  RAFT_TRY(copy.gather_beside(playlist));
  RAFT_TRY(write(playlist, copy.text()));
  return playlist;
}

Status LectureFile::write(const std::string& path, const std::string& bytes) const {
  return files::write_file(path, bytes);
}

Status LectureFile::save(const std::string& path) {
  own_lecture::LectureDraft other = now_.draft;
  RAFT_TRY(other.gather_beside(path));
  RAFT_TRY(check_playlist_size(other.text()));
  std::swap(now_.draft, other);
  saving_ = true;
  const Status saved = TextWork::save(path);
  saving_ = false;
  if (!saved) {
    now_.draft = std::move(other);
    return saved;
  }
  note_own_lecture(state(), path);
  copied_ = other.own_files();
  for (std::size_t i = 0; i < other.scenes().size(); ++i) {
    const own_lecture::DraftScene& one = now_.draft.scenes()[i];
    if (one.facts->kind != other.scenes()[i].facts->kind) replaced_ = one.scene.file;
  }
  return kInBrowser ? download_scene_files(now_.draft) : ok();
}

void LectureFile::give_up() {
  TextWork::give_up();
  if (!saving_) remove_holding_folders(std::exchange(held_, {}));
}

void LectureFile::delete_spare(const std::string& spare) {
  if (const auto read = files::read_text_file(spare, lesson::kMaxPlaylistBytes)) {
    if (const auto draft = own_lecture::LectureDraft::read(*read, spare))
      remove_holding_folders(held_folders_of(*draft));
  }
  TextWork::delete_spare(spare);
}

}  // namespace ui
