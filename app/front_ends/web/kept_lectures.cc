#include "app/front_ends/web/kept_lectures.h"

#include <chrono>
#include <filesystem>
#include <iomanip>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/web/browser.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/classroom.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/link.h"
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

void restore_lecture_file(const std::string& path, const std::string& bytes) {
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored)) return;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  if (files::write_file(path, bytes)) note_lecture_file(path, bytes);
}

// The file itself is kept, too, because it may be a dropped lesson or the editor's temporary copy.
void write_lecture_place(std::ostream& out, const presenting::Lecture& lecture) {
  const std::string& path = lecture.playlist().file;
  const Result<std::string> bytes = files::read_file(path, session::kMaxFileBytes);
  out << std::quoted(path) << std::quoted(own::base64(bytes ? *bytes : "")) << lecture.place().scene
      << ' ' << lecture.place().press;
  for (const auto& [scene, press] : lecture.passed()) out << ' ' << scene << ' ' << press;
  out << '\n';
}

// The first call brings back the lecture, and a second one its detour.
Status restore_lecture_place(ui::Lecture& lecture, std::istringstream in, bool detour) {
  std::string path, bytes;
  presenting::Lecture::Place place;
  in >> std::quoted(path) >> std::quoted(bytes) >> place.scene >> place.press;
  restore_lecture_file(path, own::from_base64(bytes).value_or(""));
  lecture.follow();  // a built-in lesson has come back as the tab's run
  if (detour) {
    lecture.take_detour(path, 0);
  } else if (lecture.now() == nullptr || lecture.now()->playlist().file != path) {
    RAFT_TRY(lecture.open(path));
  }
  RAFT_TRY(lecture.go_to(place.scene, place.press));
  while (lecture.now() != nullptr && in >> place.scene >> place.press)
    lecture.now()->note_passed(place);
  return ok();
}

}  // namespace

void restore_lecture_files() {
  for (const auto& [path, bytes] : stored_lecture_files()) restore_lecture_file(path, bytes);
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

std::string class_state(ui::App& app) {
  ui::Lecture& lecture = app.part<ui::Lecture>();
  const presenting::Lecture* const now = lecture.now();
  const room::Memory memory = app.part<ui::Classroom>().memory();
  if (now == nullptr && memory.lecture.empty() && memory.polls.empty()) return "";
  ui::UiState& state = app.state();
  const bool free_play =
      now != nullptr && now->improvises() && app.part<ui::Guide>().lesson() == nullptr;
  std::ostringstream out;
  out << state.shown.has(ui::Show::kNotes) << ' ' << state.shown.has(ui::Show::kDemo) << ' '
      << state.own<ui::HallState>().black << ' ' << free_play << ' ' << lecture.seconds()
      << std::quoted(room::to_json(memory));
  for (const presenting::Lecture* one : {lecture.waiting(), now}) {
    if (one != nullptr) write_lecture_place(out, *one);
  }
  return out.str();
}

void restore_class(ui::App& app, const std::string& state) {
  std::istringstream in(state);
  bool notes = false, demo = false, black = false, free_play = false;
  std::int64_t seconds = 0;
  std::string json, line;
  in >> notes >> demo >> black >> free_play >> seconds >> std::quoted(json);
  Result<room::Memory> memory = room::from_json<room::Memory>(json);
  if (!memory) return;
  app.part<ui::Classroom>().recall(*std::move(memory));
  const sim::Position at = app.session().position();
  const std::string run = session::link_fragment(app.session().recording(), at);
  ui::Lecture& lecture = app.part<ui::Lecture>();
  ui::Shown& shown = app.state().shown;
  shown.open(ui::Show::kNotes);  // an open lesson is a lecture only before a class
  Status done = ok();
  for (bool detour = false; done && std::getline(in, line); detour = true)
    done = restore_lecture_place(lecture, std::istringstream(line), detour);
  if (done && free_play) done = app.open_file(run, session::AtPosition{at});
  ui::show_error(app.state(), done);
  lecture.start_clock(std::chrono::seconds(seconds));
  if (!notes) shown.close(ui::Show::kNotes);
  if (demo) shown.open(ui::Show::kDemo);
  app.state().welcome_open = false;
  app.state().own<ui::HallState>().black = black;
}

}  // namespace web
