#include "app/front_ends/window/state/work.h"

#include <filesystem>
#include <utility>

#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/leaving.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"

namespace ui {

using words::tr;

namespace {

// Gives the same text for all ways to name a file.
std::string whole_path(const std::string& path) {
  const std::string whole = os::resolved(path);
  return whole.empty() ? path : whole;
}

// Returns 0 if the file cannot be read. It never reads a pipe, which would block.
std::uint64_t fingerprint_of(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return 0;
  const Result<std::string> bytes = files::read_file(path, session::kMaxFileBytes);
  return bytes ? std::hash<std::string>()(*bytes) : 0;
}

}  // namespace

// The file name comes before the folder, because a long notice is cut off at its end.
std::string saved_words(const std::string& path) {
  const TypedPath place = split_path(os::absolute(path));
  return kInBrowser ? tr("saved {1}", place.rest)
                    : tr("saved {1} in {2}", place.rest, place.folder);
}

Work::Work(UiState& state, Leaving& leaving, Writing kind)
    : window_(state), leaving_(leaving), kind_(kind) {
  leaving_.guard(*this);
}

void Work::leave(std::function<Status()> next) { leaving_.leave({this}, std::move(next)); }

void Work::remember(const std::string& path) {
  fingerprints_[whole_path(path)] = fingerprint_of(path);
}

std::string Work::objection_to(const std::string& path) {
  std::error_code ignored;
  const auto known = fingerprints_.find(whole_path(path));
  const bool changed = known != fingerprints_.end() && std::filesystem::exists(path, ignored) &&
                       known->second != fingerprint_of(path);
  return changed ? tr("Another program has changed the file since you opened it.") : "";
}

void Work::ask_where() {
  ask_where_to_write(window_, kind_, path().empty() ? first_file_name() : os::absolute(path()));
}

Result<bool> Work::save_or_ask() {
  catch_up();
  const std::string file = path();
  const std::string objection = file.empty() ? "" : objection_to(file);
  if (!file.empty() && objection.empty()) {
    RAFT_TRY(save(file));
    return true;
  }
  ask_where();
  if (!objection.empty()) {
    window_.dialog.open = Dialog::kOverwrite;
    window_.dialog.error = objection;
  }
  return false;
}

void Work::save_again() {
  leaving_.stay();
  const Result<bool> saved = save_or_ask();
  if (saved && *saved) window_.notice = saved_words(path());
  if (saved) return;
  // A notice alone is easy to miss. The window's own dialog has room for the whole reason.
  ask_where();
  window_.dialog.on_desktop = false;
  window_.dialog.error = window_.notice = saved.error().message;
}

void Work::save_under_another_name() {
  leaving_.stay();
  catch_up();
  ask_where();
}

void Work::save_from_dialog(const std::string& path) {
  DialogState& dialog = window_.dialog;
  dialog.open = Dialog::kSave;
  close_dialog_if(window_, save(path));
  if (dialog.open != Dialog::kNone) return;
  remember_folder_of(window_, path);
  window_.notice = saved_words(path);
  leaving_.go_on();
}

void Work::describe(const std::string& spare, const std::string& source, bool unsaved) {
  SpareNote note{.name = name(), .unsaved = unsaved, .writable = !path().empty()};
  if (!source.empty()) {
    note.source = whole_path(source);
    const auto known = fingerprints_.find(note.source);
    if (known != fingerprints_.end()) note.fingerprint = known->second;
  }
  note_.write(spare, note);
}

SpareNote Work::inherit(const std::string& spare) {
  SpareNote note = note_of(spare);
  if (!note.source.empty()) fingerprints_[note.source] = note.fingerprint;
  return note;
}

std::string Work::title() const { return split_path(path()).rest; }

}  // namespace ui
