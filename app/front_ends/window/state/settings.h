// The user's window settings. They are saved in an ini file in the user's config folder (XDG base
// directories). The options of a run are not here; recordings hold those.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace ui {

// Where the learner was last, so that a start can go on there.
struct LearnerPlace {
  std::string screen{};  // "lesson" or "course"; empty: neither was in sight
  std::string lesson{};  // the path of the last one that was open
  int beat = 0;          // see lesson::Walkthrough::beat()
  bool operator==(const LearnerPlace&) const = default;
};

struct Settings {
  std::string theme = "dark";   // dark, light, projector
  int scale = 0;                // per cent, 75 to 300; 0: use the screen's scale
  std::string language = "en";  // en, zh
  bool reduced_motion = false;
  bool details = false, legend = true;  // see UiState
  int width = 0, height = 0;            // window size in pixels; 0: fit the screen
  // Pane sizes in 1/16 em; 0: use the layout's default.
  int pane_width = 0, logs_height = 0;
  bool welcomed = false;  // the user has chosen Play, so the welcome screen is skipped
  std::string folder;     // where a file was last opened or written
  std::string page;       // base address for links to runs, up to the '#'
  // The last program that the user started as the nodes' Raft core. It only prefills the dialog's
  // field, and is never started automatically.
  std::string core;
  std::string start_folder;         // the kept folder that the window starts from; empty: none
  std::vector<std::string> recent;  // see recent.h
  std::vector<std::string> lectures, lecture_stops;  // see UiState
  LearnerPlace learner;

  bool operator==(const Settings&) const = default;
};

// Parses a settings file. Missing keys keep their value from `before`. Invalid lines and values out
// of range are skipped and reported in `remarks`.
Settings parse_settings(std::string_view text, const Settings& before,
                        std::vector<std::string>& remarks);
std::string print_settings(const Settings& settings);

// Returns $XDG_CONFIG_HOME/raftarium/settings.ini, or else ~/.config/raftarium/settings.ini.
// Returns an empty string if there is no home folder either.
std::string settings_path();

struct LoadedSettings {
  Settings settings;
  std::vector<std::string> remarks;  // files and lines that could not be read
};
// Reads the system's files ($XDG_CONFIG_DIRS), then the user's file. Never fails: unreadable files
// are skipped and reported in `remarks`.
LoadedSettings load_settings();
// Writes the file atomically, and creates its folder if needed. Errors: kIo.
Status save_settings(const Settings& settings, const std::string& path);

}  // namespace ui
