#include "app/front_ends/web/tab_state.h"

#include <array>
#include <sstream>
#include <string_view>
#include <vector>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/simulation/own_core/base64.h"

namespace web {
namespace {

struct KeptMode {
  std::string_view name;
  ui::Show show;
  ui::Action action;
};
constexpr std::array<KeptMode, 5> kKeptModes = {{
    {"watch", ui::Show::kWatch, ui::action::kWatchMode},
    {"step", ui::Show::kStep, ui::action::kStepMode},
    {"draw", ui::Show::kSetUp, ui::action::kSetUpMode},
    {"practice", ui::Show::kPractice, ui::action::kPractice},
    {"story", ui::Show::kStory, ui::action::kStoryMode},
}};

// A proof and a trial are not kept, so the reload returns to where they began.
ui::Show mode_to_keep(const ui::Shown& shown) {
  if (shown.has(ui::Show::kProof)) return ui::Show::kSetUp;
  return shown.has(ui::Show::kTrial) ? ui::Show::kStory : shown.mode();
}

// Writes "UNSAVED BYTES SOURCE" on a line, and then the text.
std::string kept_work(const ui::TextWork& work, const std::string& text) {
  return (work.is_unsaved() ? "1 " : "0 ") + std::to_string(text.size()) + " " +
         work.origin().source + "\n" + text;
}

// Returns true if the work is back.
bool restore_work(ui::TextWork& work, std::istream& in) {
  constexpr std::size_t kMostBytes = 1U << 20;
  bool unsaved = false;
  std::size_t bytes = 0;
  std::string source;
  in >> unsaved >> bytes;
  if (!std::getline(in.ignore(), source) || bytes == 0 || bytes > kMostBytes) return false;
  std::string text(bytes, ' ');
  return in.read(text.data(), static_cast<std::streamsize>(bytes)) &&
         work.restore(text, source, unsaved);
}

// Writes a line for each other text, a dot, and five lines for the open text. The page keeps only
// valid UTF-8, which a scenario's file need not be.
std::string kept_scenario(ui::ScenarioFile& file) {
  file.catch_up();
  std::string lines;
  for (const std::string& text : file.other_texts()) lines += own::base64(text) + "\n";
  lines += ".\n";
  if (!file.is_open()) return lines;
  lines += file.is_unsaved() ? "1\n" : "0\n";
  for (const std::string& part : {file.name(), file.path(), file.origin().bytes, file.text()})
    lines += own::base64(part) + "\n";
  return lines;
}

void restore_scenario(ui::App& app, std::istream& in) {
  std::vector<std::string> others;
  for (std::string line; std::getline(in, line) && line != ".";) {
    if (const auto other = own::from_base64(line)) others.push_back(*other);
  }
  app.part<ui::ScenarioFile>().offer_again(others);
  std::string unsaved, name, path, bytes, text;
  std::getline(in, unsaved);
  for (std::string* part : {&name, &path, &bytes, &text}) {
    if (!std::getline(in, *part)) return;
    *part = own::from_base64(*part).value_or("");
  }
  const ui::TextWork::Origin origin{.source = path, .writable = !path.empty(), .bytes = bytes};
  ui::show_error(app.state(),
                 app.part<ui::ScenarioFile>().resume(text, name, origin, unsaved == "1"));
}

// This word and the playlist's path stand in the mode's place while the lecture editor is shown.
constexpr std::string_view kEditsLecture = "lecture ";

// kept_lectures.h has already brought back the files.
void restore_lecture_editor(ui::App& app, const std::string& path) {
  ui::LectureEditor& editor = app.part<ui::LectureEditor>();
  const std::vector<ui::Spare> spares = editor.file().spares();
  if (!path.empty()) return editor.take_files({path});
  if (spares.empty()) return app.part<ui::Welcome>().open_lectures();
  ui::close_dialog_if(app.state(), editor.file().recover(spares.front().path));
}

}  // namespace

std::string tab_state(ui::App& app) {
  ui::TextWork &drawing = app.part<ui::SettingUp>().file(),
               &story = app.part<ui::Storytelling>().file();
  drawing.catch_up();
  story.catch_up();
  std::string state;
  for (const KeptMode& mode : kKeptModes) {
    if (mode.show == mode_to_keep(app.state().shown)) state = mode.name;
  }
  if (ui::LectureEditor& editor = app.part<ui::LectureEditor>(); editor.is_shown())
    state = std::string(kEditsLecture) + (editor.file().is_unsaved() ? "" : editor.file().path());
  // The run brings back Story's start screen, and a run's `boot` lines their drawing.
  const bool drafted =
      !story.is_unsaved() && story.origin().source.empty() && &app.shown_work() != &story;
  const bool blank = !drawing.is_unsaved() && drawing.origin().source.empty() &&
                     app.part<ui::SettingUp>().draft().origin() == "empty" &&
                     !app.part<ui::SettingUp>().draft().can_undo();
  return state + "\n" + kept_work(drawing, blank ? "" : drawing.text()) +
         kept_work(story, drafted ? "" : story.text()) +
         kept_scenario(app.part<ui::ScenarioFile>());
}

void restore_tab(ui::App& app, const std::string& state) {
  std::istringstream in(state);
  std::string name;
  std::getline(in, name);
  const bool drawn = restore_work(app.part<ui::SettingUp>().file(), in);
  const bool told = restore_work(app.part<ui::Storytelling>().file(), in);
  restore_scenario(app, in);
  if (name.starts_with(kEditsLecture))
    return restore_lecture_editor(app, name.substr(kEditsLecture.size()));
  for (const KeptMode& mode : kKeptModes) {
    if (mode.name != name || app.state().shown.has(mode.show) || !app.why_off(mode.action).empty())
      continue;
    if (drawn && mode.show == ui::Show::kSetUp) return app.part<ui::SettingUp>().file().show();
    if (told && mode.show == ui::Show::kStory) return app.part<ui::Storytelling>().show();
    app.perform(mode.action);
  }
}

}  // namespace web
