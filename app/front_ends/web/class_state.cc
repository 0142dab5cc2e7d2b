#include "app/front_ends/web/class_state.h"

#include <chrono>
#include <filesystem>
#include <iomanip>
#include <sstream>
#include <utility>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/link.h"
#include "app/support/files/whole_file.h"

namespace web {
namespace {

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
  restore_missing_file(path, own::from_base64(bytes).value_or(""));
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

bool restore_missing_file(const std::string& path, const std::string& bytes) {
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored)) return false;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), ignored);
  return files::write_file(path, bytes).has_value();
}

std::string class_state(ui::App& app) {
  ui::Lecture& lecture = app.part<ui::Lecture>();
  const presenting::Lecture* const now = lecture.now();
  const std::string memory = app.part<ui::Phones>().memory();
  if (now == nullptr && memory.empty()) return "";
  ui::UiState& state = app.state();
  const bool free_play =
      now != nullptr && now->improvises() && app.part<ui::Guide>().lesson() == nullptr;
  std::ostringstream out;
  out << state.shown.has(ui::Show::kNotes) << ' ' << state.shown.has(ui::Show::kDemo) << ' '
      << state.own<ui::HallState>().black << ' ' << free_play << ' ' << lecture.seconds()
      << std::quoted(memory);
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
  if (!in) return;
  app.part<ui::Phones>().recall(json);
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
  if (lecture.now() != nullptr) app.state().welcome_open = false;
  app.state().own<ui::HallState>().black = black;
}

}  // namespace web
