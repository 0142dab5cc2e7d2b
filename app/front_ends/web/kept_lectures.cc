#include "app/front_ends/web/kept_lectures.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/web/browser.h"
#include "app/front_ends/web/class_state.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/characters/lines.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"

namespace web {
namespace {

constexpr const char* kLectureFiles = "lecture-files";

using StoredFiles = std::vector<std::pair<std::string, std::string>>;  // each path with its bytes

// Each file has two lines in base64: its path, and its bytes.
StoredFiles stored_lecture_files() {
  const std::string text = kept(kLectureFiles);
  const std::vector<std::string_view> lines = characters::lines_of(text);
  StoredFiles all;
  for (std::size_t i = 0; i + 1 < lines.size(); i += 2) {
    const auto path = own::from_base64(lines[i]), bytes = own::from_base64(lines[i + 1]);
    if (path && bytes) all.emplace_back(*path, *bytes);
  }
  return all;
}

// Returns true if this tab has not yet loaded or stored these bytes for this path.
bool note_lecture_file(const std::string& path, const std::string& bytes) {
  static std::map<std::string, std::size_t> known;
  const std::size_t hash = std::hash<std::string>()(bytes);
  return std::exchange(known[path], hash) != hash;
}

// Puts the wanted files first. Those of other tabs and earlier visits stay while there is room.
// Returns the names of the files that have just lost their place, or have found none.
std::string store_lecture_files(const std::vector<std::string>& wanted) {
  const StoredFiles before = stored_lecture_files();
  std::size_t room = 3U << 19U;  // the learner's progress needs the rest of the browser's storage
  std::set<std::string> done;
  std::string text, dropped;
  const auto add = [&](const std::string& path, const std::string& bytes) {
    if (!done.insert(path).second) return;
    if (bytes.size() > room) {
      dropped += (dropped.empty() ? "" : ", ") + ui::split_path(path).rest;
      return;
    }
    room -= bytes.size();
    text += own::base64(path) + "\n" + own::base64(bytes) + "\n";
  };
  for (const std::string& path : wanted) {
    const Result<std::string> bytes = files::read_file(path, session::kMaxFileBytes);
    if (bytes && note_lecture_file(path, *bytes)) add(path, *bytes);
    for (const auto& [other, stored] : before) {
      if (other == path) add(path, stored);
    }
    if (bytes) add(path, *bytes);  // it may have found no room last time
  }
  for (const auto& [path, stored] : before) {
    // A file that Save has copied is not lost with its old path.
    if (stored.size() <= room || text.find(own::base64(stored)) == std::string::npos)
      add(path, stored);
  }
  keep(kLectureFiles, text);
  return dropped;
}

}  // namespace

void restore_lecture_files() {
  for (const auto& [path, bytes] : stored_lecture_files()) {
    if (restore_missing_file(path, bytes)) note_lecture_file(path, bytes);
  }
}

void keep_lecture_files(ui::App& app) {
  ui::LectureEditor& editor = app.part<ui::LectureEditor>();
  std::vector<std::string> playlists = app.state().lectures;
  std::set<std::string> marks(playlists.begin(), playlists.end());
  marks.insert(editor.file().origin().saved);
  for (const own_lecture::DraftScene& one : editor.draft().scenes()) marks.insert(one.own_file);
  static std::set<std::string> before = marks;
  if (marks == before) return;
  before = std::move(marks);

  std::vector<std::string> wanted = playlists;
  for (const std::string& file : editor.draft().own_files()) wanted.push_back(file);
  for (const ui::Spare& spare : editor.file().spares())
    playlists.insert(playlists.begin(), spare.path);
  for (const std::string& playlist : playlists) {
    const Result<std::string> text = files::read_text_file(playlist, 4 * lesson::kMaxPlaylistBytes);
    const auto draft = own_lecture::LectureDraft::read(text ? *text : "", playlist);
    if (!draft) continue;
    for (const std::string& file : draft->own_files()) wanted.push_back(file);
  }
  if (const std::string dropped = store_lecture_files(wanted); !dropped.empty())
    app.state().notice = words::tr(
        "The browser has no room to keep {1} for your next visit. Save downloads a lecture’s files",
        dropped);
}

}  // namespace web
