#include "app/front_ends/window/state/text_work.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

#include "app/front_ends/window/state/outside.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"

namespace ui {
namespace {

constexpr std::string_view kSparePrefix = "unsaved-";

bool lies_in(const std::string& path, const std::string& folder) {
  return !folder.empty() && os::resolved(path).starts_with(os::resolved(folder) + "/");
}

}  // namespace

TextWork::TextWork(UiState& state, Leaving& leaving, Writing kind, std::string ending)
    : Work(state, leaving, kind), ending_(std::move(ending)) {}

void TextWork::begin(Origin origin) {
  origin_ = std::move(origin);
  keep();
}

Status TextWork::open(const std::string& path) {
  const std::string whole = os::absolute(path);
  if (lies_in(whole, folder_) && split_path(whole).rest.starts_with(kSparePrefix))
    return recover(whole);
  RAFT_TRY_ASSIGN(std::string bytes, files::read_file(path, most_bytes()));
  const Result<std::string> read = files::plain_text(bytes);
  if (!read) return Error{read.error().code, path + ": " + read.error().message};
  RAFT_TRY(take(*read, path));
  remember(whole);
  begin({whole, !lies_in(whole, lesson::lessons_folder()), text(), std::move(bytes)});
  return ok();
}

Status TextWork::recover(const std::string& spare) {
  RAFT_TRY_ASSIGN(const std::string bytes, files::read_file(spare, most_bytes()));
  RAFT_TRY_ASSIGN(const std::string read, files::rough_text(bytes));
  const std::string source = note_of(spare).source;
  RAFT_TRY(take(read, source.empty() ? spare : source));
  const bool writable = inherit(spare).writable, own = is_in_use(spare);
  begin({.source = source, .writable = writable});
  // The old copy goes only when the new one is there.
  if (!own && in_spare_ == text()) remove_spare(spare);
  show();
  return ok();
}

Status TextWork::restore(const std::string& text, const std::string& source, bool unsaved) {
  RAFT_TRY(take(text, source.empty() ? first_file_name() : source));
  for (const Spare& spare : spares()) {
    const Result<std::string> bytes = files::read_file(spare.path, most_bytes());
    if (bytes && *bytes == text) remove_spare(spare.path);
  }
  const std::string saved = unsaved ? "" : this->text();
  begin({.source = source, .saved = saved, .bytes = saved});
  return ok();
}

void TextWork::keep() {
  if (state().quit) return;
  std::string now = text();
  unsaved_ = now != origin_.saved;
  if (!unsaved_) return drop_spare();
  if (folder_.empty()) return;
  if (spare_.empty()) {
    const auto time = std::chrono::system_clock::now().time_since_epoch().count();
    spare_ = folder_ + "/" + std::string(kSparePrefix) + std::to_string(time) + ending_;
  }
  describe(spare_, origin_.source, true);
  if (now == in_spare_) return;
  if (on_spare) on_spare(now);
  Status kept = files::make_private_folder(folder_);
  if (kept) kept = write(spare_, now);
  if (kept) {
    in_spare_ = std::move(now);
  } else {
    state().notice =
        words::tr("A crash would lose your changes, so save them. {1}", kept.error().message);
  }
}

void TextWork::drop_spare() {
  if (spare_.empty()) return;
  remove_spare(std::exchange(spare_, ""));
  drop_note();
  in_spare_.clear();
  if (on_spare) on_spare("");
}

void TextWork::give_up() {
  unsaved_ = false;
  drop_spare();
}

Status TextWork::save(const std::string& path) {
  catch_up();
  std::string now = text();
  std::string bytes = now == origin_.saved ? origin_.bytes : now;
  RAFT_TRY(write(path, bytes));
  hand_over(path);
  remember(path);
  origin_ = {os::absolute(path), true, std::move(now), std::move(bytes)};
  give_up();
  return ok();
}

void TextWork::delete_spare(const std::string& spare) {
  remove_spare(spare);
  if (on_spare) on_spare(in_spare_);
}

std::vector<Spare> TextWork::spares() const {
  std::vector<Spare> found;
  if (folder_.empty()) return found;
  remove_stray_notes(folder_);
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder_, ignored)) {
    const std::string file = entry.path().filename().string(), copy = folder_ + "/" + file;
    if (file.starts_with(kSparePrefix) && file.ends_with(ending_) && copy != spare_ &&
        !is_in_use(copy))
      found.push_back({kind(), copy, note_of(copy).name});
  }
  std::sort(found.begin(), found.end(),
            [](const Spare& one, const Spare& other) { return one.path > other.path; });
  return found;
}

}  // namespace ui
