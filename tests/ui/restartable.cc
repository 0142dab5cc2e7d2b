#include "tests/ui/restartable.h"

#include <gtest/gtest.h>
#include <stdlib.h>  // NOLINT(modernize-deprecated-headers): <cstdlib> does not promise setenv

#include <cctype>
#include <filesystem>
#include <utility>

#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/widgets/imgui_versions.h"

namespace ui {

Restartable::Restartable(const std::string& name) : folder_(testing::TempDir() + name + "/") {
  std::filesystem::remove_all(folder_);
  std::filesystem::create_directories(folder_);
  ::setenv("XDG_STATE_HOME", (folder_ + "state").c_str(), 1);
  restart();
}

Restartable::~Restartable() {
  end();
  ::unsetenv("XDG_STATE_HOME");
}

void Restartable::end() {
  if (h_ != nullptr && state().quit) journal_->remove();
  h_.reset();
  journal_.reset();
}

void Restartable::restart() {
  end();
  keyboard_ = {};
  pointer_ = {};
  h_ = std::make_unique<Harness>(started(), 1440, 900);
  journal_ = *session::Journal::create(session::journal_folder(), [] { return 0.0; });
  app().files().keep(journal_.get());
  app().part<Storytelling>().file().keep_in(folder_ + "state/stories");
  app().part<ScenarioFile>().keep_in(folder_ + "state/scenarios");
  app().part<SettingUp>().file().keep_in(folder_ + "state/drawings");
  app().part<LectureEditor>().file().keep_in(folder_ + "state/playlists");
  state().folder = folder_;
  app().begin_first_start();
  state().playing = false;
  play();
}

void Restartable::key(int code, bool control) {
  keyboard_.add({.down = true, .code = code, .mods = control ? mod::kControl : 0});
  keyboard_.add({.code = code});
}

void Restartable::type(std::string_view text) {
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    keyboard_.add({.down = true, .code = std::toupper(byte)});
    keyboard_.add({.character = true, .value = byte});
    keyboard_.add({.code = std::toupper(byte)});
  }
}

bool Restartable::click(const std::string& widget) {
  const auto place = app().gui().widgets.find(widget);
  if (!place) return false;
  pointer_.move({(place->min.x + place->max.x) / 2, (place->min.y + place->max.y) / 2});
  for (const bool down : {true, false}) pointer_.press(0, down, keyboard_);
  return true;
}

void Restartable::close_window() {
  keyboard_.after_input([this] { app().perform(action::kQuit); });
}

void Restartable::play() {
  for (int rest = 3; rest > 0 && !state().quit; rest -= keyboard_.waiting() ? 0 : 1) {
    give_input(keyboard_, pointer_, state());
    h_->frame();
  }
}

void Restartable::wait_a_second() {
  play();
  for (int i = 0; i < 3 && !state().quit; ++i) app().frame(0.25);
}

}  // namespace ui
