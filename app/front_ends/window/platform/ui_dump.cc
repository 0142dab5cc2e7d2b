#include "app/front_ends/window/platform/ui_dump.h"

#include <cmath>
#include <cstdio>
#include <cstdlib>

#include "app/front_ends/window/app.h"
#include "app/simulation/session/state_json.h"

namespace ui {
namespace {

std::string pixels(float value) { return std::to_string(std::lround(value)); }

}  // namespace

UiDump::UiDump() {
  if (const char* path = std::getenv("RAFTARIUM_UI_DUMP")) path_ = path;
}

void UiDump::write(App& app) {
  if (path_.empty()) return;
  if (app.look().waits()) ++boxes_;
  std::string json =
      "{\"frame\":" + std::to_string(++frame_) + ",\"boxes\":" + std::to_string(boxes_);
  json +=
      std::string(",\"playing\":") + (app.state().playing ? "true" : "false") + ",\"widgets\":{";
  bool first = true;
  for (const auto& [name, place] : app.gui().widgets.all()) {
    if (!first) json += ",\n";
    first = false;
    json += session::json_string(name) + ":[" + pixels(place.min.x) + "," + pixels(place.min.y) +
            "," + pixels(place.max.x - place.min.x) + "," + pixels(place.max.y - place.min.y) +
            (place.enabled ? ",true]" : ",false]");
  }
  json += "},\n\"typed\":" + session::json_string(app.state().console.text) +
          ",\"line\":" + session::json_string(app.state().console.echo) +
          ",\"notice\":" + session::json_string(app.state().notice) + ",\"keys\":{";
  first = true;
  for (const ActionInfo& row : action_table()) {
    if (row.keys.empty()) continue;
    json += (first ? "" : ",") + session::json_string(std::string(row.name)) + ":" +
            session::json_string(key_of(row));
    first = false;
  }
  json += "},\n\"state\":" + session::state_json(app.session(), {.log_tail = 20}) + "}\n";

  // Write to another file and rename it, so that a reader never sees half a file.
  const std::string next = path_ + ".next";
  std::FILE* file = std::fopen(next.c_str(), "w");
  if (file == nullptr) return;
  const bool written = std::fwrite(json.data(), 1, json.size(), file) == json.size();
  if (std::fclose(file) == 0 && written) (void)std::rename(next.c_str(), path_.c_str());
}

}  // namespace ui
