#include "app/front_ends/window/platform/ui_dump.h"

#include <cmath>
#include <cstdio>
#include <cstdlib>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/simulation/session/state_json.h"
#include "app/support/characters/json_writer.h"
#include "app/support/os/files.h"

namespace ui {

UiDump::UiDump() {
  if (const char* path = std::getenv("RAFTARIUM_UI_DUMP")) path_ = path;
}

void UiDump::write(App& app) {
  if (path_.empty()) return;
  if (app.look().waits()) ++boxes_;
  json::Object widgets, keys, labels;
  for (const auto& [name, label] : app.part<Audience>().acting().labels) labels.add(name, label);
  for (const auto& [name, place] : app.gui().widgets.all()) {
    widgets.add_line(name, json::List{std::lround(place.min.x), std::lround(place.min.y),
                                      std::lround(place.max.x - place.min.x),
                                      std::lround(place.max.y - place.min.y), place.enabled});
  }
  for (const ActionInfo& row : action_table()) {
    if (!row.keys.empty()) keys.add(row.action.name, key_of(row));
  }
  json::Object dump{{"frame", ++frame_},
                    {"boxes", boxes_},
                    {"playing", app.state().playing},
                    {"widgets", widgets}};
  dump.add_line("labels", labels);
  dump.add_line("typed", app.state().console.text);
  dump.add("line", app.state().console.echo).add("notice", app.state().notice).add("keys", keys);
  dump.add_line("state", json::raw(session::state_json(app.session(), {.log_tail = 20})));
  const std::string text = dump.text() + '\n';

  // Write to another file and rename it, so that a reader never sees half a file.
  const std::string next = path_ + ".next";
  std::FILE* file = std::fopen(next.c_str(), "w");
  if (file == nullptr) return;
  const bool written = std::fwrite(text.data(), 1, text.size(), file) == text.size();
  if (std::fclose(file) == 0 && written) os::rename_file(next, path_);
}

}  // namespace ui
