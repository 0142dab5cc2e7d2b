#include "tests/ui/same_moment.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <set>

#include <imgui_internal.h>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/pictures/desk_picture/sequence.h"

namespace ui {
namespace {

template <class... Numbers>
std::string joined(Numbers... numbers) {
  return ((std::to_string(numbers) + " ") + ...);
}

// Brings the cached readings up to date as the panels would, also of panels that are not shown.
void add_readings(Harness& h, Contents& shown) {
  Run& run = h.app().playback().run();
  Readings& readings = h.app().playback().readings();
  const scene::SequenceModel& sequence =
      (run.shown_trace() != nullptr ? readings.sequence.read(*run.shown_trace())
                                    : readings.sequence.read(*run.session(), run.covers()))
          .model();
  for (const analysis::Transit& arrow : sequence.traffic().transits())
    shown["arrows"].push_back(joined(arrow.send, arrow.end, arrow.sent.millis, arrow.ended.millis));
  // The oldest labels can depend on facts that are no longer kept: a refusal may repeat one.
  const auto& facts = run.facts();
  const std::uint64_t first = facts.size() < session::kFactWindow ? 0 : facts[facts.size() / 2].id;
  for (const scene::SequenceStop& stop : sequence.stops().all()) {
    if (stop.key >= scene::key_of_fact(first))
      shown["marks"].push_back(joined(stop.key, stop.at.millis, stop.target.fact, stop.lost));
  }
  for (const sim::NodeView& node : run.view().nodes) {
    const scene::LineState last = sequence.lines().of({node.id, 0}).back();
    shown["lines"].push_back(joined(node.id.value, last.term.value, static_cast<int>(last.state)));
  }
  readings.events.update(
      run.facts(), {}, [&](const sim::Fact& fact) { return run.words(fact); }, run.telling());
  for (const explain::EventLine& line : readings.events.lines())
    shown["events"].push_back(joined(line.id, line.at.millis, line.node.value, line.term.value));
  std::vector<std::string>& gone = shown["gone entries"];
  for (const scene::GoneEntry& entry : h.app().playback().stage().marks().gone)
    gone.push_back(joined(entry.node.value, entry.index, entry.term.value));
  std::sort(gone.begin(), gone.end());
}

void add_picture(Harness& h, const std::string& view, Contents& shown) {
  // These name the file, or repeat the last input.
  const std::set<std::string> others = {"###header", "###console"};
  for (const Fonts::Drawn& text : h.drawn()) {
    if (others.contains(text.pane)) continue;
    shown[view + " texts " + text.pane].push_back(
        joined(std::lround(text.left), std::lround(text.top), text.color) + text.text);
  }
  for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
    if (!window->Active || others.contains(window->Name)) continue;
    std::uint64_t hash = 0;
    for (const ImDrawVert& corner : window->DrawList->VtxBuffer) {
      for (const auto part :
           {std::lround(corner.pos.x), std::lround(corner.pos.y), long{corner.col}})
        hash = hash * 1000003 + static_cast<std::uint64_t>(part);
    }
    shown[view + " triangles " + window->Name] = {joined(window->DrawList->VtxBuffer.Size, hash)};
  }
}

}  // namespace

std::uint64_t amount(const char* variable, std::uint64_t usual) {
  const char* text = std::getenv(variable);
  return text == nullptr ? usual : std::stoull(text);
}

void settle(Harness& h) {
  h.frame();
  while (h.session().seeking()) h.frame();
  if (h.app().part<Storytelling>().busy()) h.settle();
}

std::string misfit_of_shown(Harness& h) {
  App& app = h.app();
  const Shown& shown = h.state().shown;
  const bool visits = shown.has(Show::kProof) || shown.has(Show::kTrial) || shown.has(Show::kCheck);
  const std::pair<const char*, bool> agreements[] = {
      {"lesson", shown.has(Show::kLesson) == (app.part<Guide>().lesson() != nullptr)},
      {"puzzle", shown.has(Show::kPuzzle) == (app.part<Puzzling>().puzzle() != nullptr)},
      {"comparison", shown.has(Show::kComparison) == (app.playback().comparison() != nullptr)},
      {"lecture", shown.has(Show::kLecture) == (app.part<Lecture>().playlist() != nullptr)},
      {"game", shown.has(Show::kGame) == app.part<Classroom>().plays()},
      {"waiting run", visits == (app.files().set_aside() != nullptr)},
      {"problem", !shown.sets_up() ||
                      shown.has(Show::kPractice) == (app.part<SettingUp>().practice() != nullptr)},
      {"story", !shown.has(Show::kStory) || app.part<Storytelling>().document() != nullptr ||
                    app.part<Storytelling>().start() != nullptr}};
  for (const auto& [name, agrees] : agreements) {
    if (!agrees) return std::string("UiState::shown is wrong about the ") + name;
  }
  return "";
}

Contents contents_of(Harness& h) {
  Contents shown;
  const sim::Position at = h.session().position();
  shown["state"] = {joined(at.events, at.at.millis) +
                    h.session().cluster().clone().digest().text()};
  for (const sim::Fact& fact : h.session().facts())
    shown["facts"].push_back(joined(fact.id, fact.cause, fact.at.millis, fact.node.value));
  add_readings(h, shown);
  return shown;
}

Contents pictures_of(Harness& h) {
  Contents shown;
  UiState& state = h.state();
  state.notice.clear();
  state.stepped.reset();
  state.headliner = {};
  h.app().playback().readings().changes.forget();
  h.app().playback().readings().motion = {};
  h.app().playback().readings().stage.rest_timers();
  state.selected = scene::Target::of_node({2});
  state.page = Page::kMoments;
  const StageView before = state.stage_view;
  for (const char* view : {"ring", "sequence", "history"}) {
    state.stage_view = *stage_named(view);
    h.frame(3);
    add_picture(h, view, shown);
  }
  state.stage_view = before;
  return shown;
}

std::string difference(const Contents& one, const Contents& other) {
  std::set<std::string> names;
  for (const Contents* shown : {&one, &other}) {
    for (const auto& [name, lines] : *shown) names.insert(name);
  }
  const std::vector<std::string> none;
  for (const std::string& name : names) {
    const std::vector<std::string>& a = one.contains(name) ? one.at(name) : none;
    const std::vector<std::string>& b = other.contains(name) ? other.at(name) : none;
    const auto [left, right] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    if (left == a.end() && right == b.end()) continue;
    return name + ", line " + std::to_string(left - a.begin() + 1) + ": '" +
           (left == a.end() ? "" : *left) + "' against '" + (right == b.end() ? "" : *right) + "'";
  }
  return "";
}

}  // namespace ui
