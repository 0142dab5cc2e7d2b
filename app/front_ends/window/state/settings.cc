#include "app/front_ends/window/state/settings.h"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <filesystem>

#include "app/front_ends/window/state/recent.h"
#include "app/front_ends/window/window.h"
#include "app/pictures/scene/theme.h"
#include "app/support/characters/lines.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

constexpr std::uint64_t kMostBytes = 65536;
constexpr std::string_view kSettingsFile = "/raftarium/settings.ini";

bool read_number(std::string_view text, int low, int high, int& out) {
  int value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return false;
  // 0 is always allowed and means the default.
  if (value != 0 && (value < low || value > high)) return false;
  out = value;
  return true;
}

bool read_switch(std::string_view word, bool& out) {
  if (word != "on" && word != "off") return false;
  out = word == "on";
  return true;
}

bool read_text(std::string_view text, std::string& out) {
  out = text;
  return true;
}

bool read_recent(std::string_view path, std::size_t most, std::vector<std::string>& out) {
  const bool known = std::find(out.begin(), out.end(), path) != out.end();
  if (!path.empty() && !known && out.size() < most) out.emplace_back(path);
  return true;
}

// Returns false if the value is invalid for the key.
bool read_value(std::string_view section, std::string_view key, std::string_view value,
                Settings& out) {
  const auto is = [&](std::string_view in, std::string_view name) {
    return section == in && key == name;
  };
  const std::string word = characters::as_meant(value);
  if (is("looks", "theme")) return scene::find_theme(word) != nullptr && read_text(word, out.theme);
  if (is("looks", "language")) return words::find_language(word) && read_text(word, out.language);
  if (is("looks", "scale")) return read_number(value, 75, 300, out.scale);
  if (is("looks", "reduced-motion")) return read_switch(word, out.reduced_motion);
  if (is("looks", "details")) return read_switch(word, out.details);
  if (is("looks", "legend")) return read_switch(word, out.legend);
  if (is("window", "width")) return read_number(value, 320, 16384, out.width);
  if (is("window", "height")) return read_number(value, 240, 16384, out.height);
  if (is("window", "welcomed")) return read_switch(word, out.welcomed);
  if (is("panes", "right")) return read_number(value, 280, 1200, out.pane_width);
  if (is("panes", "logs")) return read_number(value, 120, 1200, out.logs_height);
  if (is("files", "folder")) return read_text(value, out.folder);
  if (is("files", "start-from")) return read_text(value, out.start_folder);
  if (is("files", "recent")) return read_recent(value, kMostRecent, out.recent);
  if (is("files", "lecture")) return read_recent(value, kMostOwnLectures, out.lectures);
  if (is("files", "stopped")) return read_recent(value, kMostRecent, out.lecture_stops);
  if (is("learner", "screen")) return read_text(word, out.learner.screen);
  if (is("learner", "lesson")) return read_text(value, out.learner.lesson);
  if (is("learner", "beat")) return read_number(value, 1, 100'000, out.learner.beat);
  if (is("links", "page")) return read_text(value, out.page);
  if (is("core", "command")) return read_text(value, out.core);
  return true;  // an unknown key may come from a newer version
}

// Returns true if `text` is safe to write as one line. If a folder name contained a line break, the
// text after the break would be read back as settings.
bool is_one_line(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const characters::Character one = characters::character_at(text, at);
    if (one.bytes == 0 || one.code < ' ') return false;
    at += one.bytes;
  }
  return true;
}

std::string path_settings(const Settings& settings) {
  std::string out;
  const auto add = [&](const char* key, const std::string& path) {
    if (!path.empty() && is_one_line(path)) out += std::string("\n") + key + " = " + path;
  };
  add("start-from", settings.start_folder);
  for (const std::string& path : settings.recent) add("recent", path);
  for (const std::string& path : settings.lectures) add("lecture", path);
  for (const std::string& stop : settings.lecture_stops) add("stopped", stop);
  return out;
}

void load(const std::string& path, LoadedSettings& loaded) {
  std::error_code error;
  if (!std::filesystem::exists(path, error)) return;
  const auto text = files::read_rough_text(path, kMostBytes);
  if (!text) {
    loaded.remarks.push_back(text.error().message);
    return;
  }
  std::vector<std::string> remarks;
  loaded.settings = parse_settings(*text, loaded.settings, remarks);
  for (const std::string& remark : remarks) loaded.remarks.push_back(path + ":" + remark);
}

}  // namespace

Settings parse_settings(std::string_view text, const Settings& before,
                        std::vector<std::string>& remarks) {
  Settings settings = before;
  std::string section;
  int number = 0;
  for (const std::string_view written : characters::lines_of(text)) {
    const std::string_view line = characters::shown_part(written);
    ++number;
    if (line.empty() || line.front() == '#' || line.front() == ';') continue;
    const auto remark = [&](const std::string& what) {
      constexpr std::size_t kMost = 10;
      if (remarks.size() < kMost) remarks.push_back(std::to_string(number) + ": " + what);
    };
    if (line.front() == '[' && line.back() == ']') {
      section = characters::as_meant(characters::shown_part(line.substr(1, line.size() - 2)));
      continue;
    }
    const std::size_t equals = line.find('=');
    if (equals == std::string_view::npos) {
      remark("expected [SECTION] or KEY = VALUE");
      continue;
    }
    const std::string key =
        characters::as_meant(characters::unquoted(characters::shown_part(line.substr(0, equals))));
    std::string_view value = characters::shown_part(line.substr(equals + 1));
    // Keep the quotes in a command, because they group its arguments.
    if (section != "core") value = characters::unquoted(value);
    if (read_value(section, key, value, settings)) continue;
    remark(characters::explained(key + " cannot be '" +
                                 std::string(characters::beginning(value, 40)) +
                                 "'; it stays as it was"));
  }
  return settings;
}

std::string page_of_links() { return load_settings().settings.page; }

std::string print_settings(const Settings& settings) {
  const auto on = [](bool value) { return value ? "on" : "off"; };
  std::string out = "# Raftarium's settings; 0 stands for what the program would choose.\n";
  out += "[looks]\ntheme = " + settings.theme + "\nscale = " + std::to_string(settings.scale) +
         "\nlanguage = " + settings.language + "\nreduced-motion = " + on(settings.reduced_motion) +
         "\ndetails = " + on(settings.details) + "\nlegend = " + on(settings.legend) +
         "\n\n[window]\nwidth = " + std::to_string(settings.width) +
         "\nheight = " + std::to_string(settings.height) + "\nwelcomed = " + on(settings.welcomed) +
         "\n\n[panes]\nright = " + std::to_string(settings.pane_width) +
         "\nlogs = " + std::to_string(settings.logs_height) +
         "\n\n[files]\nfolder = " + (is_one_line(settings.folder) ? settings.folder : "") +
         path_settings(settings) + "\n\n[links]\npage = " + settings.page +
         "\n\n[core]\ncommand = " + settings.core + "\n";
  if (const LearnerPlace& place = settings.learner;
      place != LearnerPlace{} && is_one_line(place.lesson))
    out += "\n[learner]\nscreen = " + place.screen + "\nlesson = " + place.lesson +
           "\nbeat = " + std::to_string(place.beat) + "\n";
  return out;
}

std::string settings_path() {
  const std::string folder = os::settings_folder();
  return folder.empty() ? "" : folder + std::string(kSettingsFile);
}

LoadedSettings load_settings() {
  LoadedSettings loaded;
  const std::vector<std::string> shared = os::shared_settings_folders();
  // The first folder in the list has the highest priority, so read it last.
  for (auto folder = shared.rbegin(); folder != shared.rend(); ++folder)
    load(*folder + std::string(kSettingsFile), loaded);
  const std::string own = settings_path();
  if (!own.empty()) load(own, loaded);
  return loaded;
}

Status save_settings(const Settings& settings, const std::string& path) {
  if (path.empty())
    return Error{Code::kIo, "there is no home folder, so the settings cannot be saved"};
  RAFT_TRY(files::make_private_folder(os::text_of(std::filesystem::path(path).parent_path())));
  return files::write_file(path, print_settings(settings));
}

}  // namespace ui
