#include "tests/ui/lecture_editing.h"

#include <algorithm>
#include <vector>

#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"

namespace ui {

void press_with_alt(Harness& h, int code) {
  give({.down = true, .code = code, .mods = mod::kAlt});
  h.frame();
  give({.code = code});
  h.frame(2);
}

std::string edit_lecture_at_random(Harness& h, raft::Rng& rng) {
  const auto one_of = [&](const std::vector<std::string>& all) {
    return all[rng.below(all.size())];
  };
  const std::string start =
      "editor." +
      one_of({"lesson:", "add_",  "add_",     "scene:", "time:", "show:",    "show:",
              "ask:",    "step:", "optional", "remove", "undo",  "minutes:", "planned",
              "name",    "title", "tab:",     "key",    "text:", "notes:",   "no_picture"});
  std::vector<std::string> names;
  for (const auto& [name, place] : h.app().gui().widgets.all()) {
    if (name.starts_with(start)) names.push_back(name);
  }
  if (names.empty()) {
    const bool up = rng.below(2) == 0;
    press_with_alt(h, up ? key::kUp : key::kDown);
    return up ? "Alt+Up" : "Alt+Down";
  }
  const std::string name = one_of(names);
  h.click(name);
  h.frame(3);
  if (h.app().part<LectureEditor>().view.field.empty()) return "click " + name;
  const std::string text = one_of({"7", "0", "9999", " ", "omit 2", "a.png", "at 5"});
  h.type(text);
  h.key(key::kEnter);
  // In a field of several lines, Enter begins the next one.
  if (name.starts_with("editor.text:") || name.starts_with("editor.notes:")) h.key(key::kEscape);
  return "type '" + text + "' after " + name;
}

std::string misfit_of_lecture_editor(Harness& h) {
  LectureEditor& editor = h.app().part<LectureEditor>();
  const std::vector<own_lecture::DraftScene>& shown = editor.draft().scenes();
  if (!editor.is_shown() || shown.empty()) return "";
  const std::string text = editor.file().text();
  const Result<lesson::Playlist> saved = lesson::parse_playlist(text, "");
  if (!saved || saved->scenes.size() != shown.size()) return "scenes are lost in\n" + text;
  for (std::size_t i = 0; i < shown.size(); ++i) {
    lesson::Scene scene = shown[i].scene;
    scene.line = saved->scenes[i].line;
    scene.shipped.clear();
    if (scene != saved->scenes[i])
      return "line " + std::to_string(scene.line) + " differs in\n" + text;
  }
  const std::vector<Fonts::Drawn> drawn = h.drawn();
  const bool has_sum = std::any_of(drawn.begin(), drawn.end(), [&](const Fonts::Drawn& one) {
    return one.pane == "###editor.time" && one.text == std::to_string(saved->minutes());
  });
  return has_sum ? "" : "the sum of the minutes is not that of\n" + text;
}

}  // namespace ui
