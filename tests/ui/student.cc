#include "tests/ui/student.h"

#include <imgui_internal.h>

#include <algorithm>

#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

std::string next_move_of(const puzzle::Game& game, session::Session& session) {
  if (game.solved()) return "";
  const sim::Command& written = game.puzzle().solution.at(game.count()).command;
  const std::vector<puzzle::Move> moves = game.moves(session);
  const auto is_it = [&](const puzzle::Move& move) {
    const auto *own = std::get_if<sim::Request>(&move.command),
               *wanted = std::get_if<sim::Request>(&written);
    // A puzzle numbers its writes itself.
    if (own != nullptr && wanted != nullptr)
      return own->operation == wanted->operation && own->via == wanted->via;
    return scenario::print(move.command) == scenario::print(written);
  };
  return "puzzle.move:" +
         std::to_string(std::find_if(moves.begin(), moves.end(), is_it) - moves.begin());
}

}  // namespace

std::string next_button_of_student(Harness& h) {
  if (h.has("lesson.bar")) return "lesson.bar";
  if (const PuzzleRun* run = h.app().part<Puzzling>().puzzle())
    return next_move_of(run->game(), h.session());
  const LessonRun& run = *h.app().part<Guide>().lesson();
  const lesson::Walkthrough& walk = run.walk();
  if (const lesson::Predict* asked = walk.asked()) {
    const auto right = std::find_if(asked->choices.begin(), asked->choices.end(),
                                    [](const lesson::Choice& choice) { return choice.marked; });
    return "lesson.choice:" + std::to_string(right - asked->choices.begin() + 1);
  }
  if (walk.waits() != lesson::Waits::kGoal || run.has_reached_goal())
    return walk.finished() ? "" : "lesson.next";
  if (walk.attempt()->is_out_of_reach()) return "lesson.move_back";
  const std::string move = "lesson.move:" + std::to_string(walk.attempt()->made() + 1);
  return h.has(move) ? move : "lesson.hint";
}

void read_on_in_step(Harness& h) {
  const lesson::Walkthrough& walk = h.app().part<Guide>().lesson()->walk();
  while (walk.waits() == lesson::Waits::kNothing &&
         walk.shown_beat().end < walk.shown_step().parts.size())
    h.app().part<Guide>().next();
  h.frame(3);
}

bool scroll_to(Harness& h, const std::string& name) {
  if (!name.starts_with("puzzle.move") && !name.starts_with("lesson.move") &&
      !name.starts_with("lesson.choice") && name != "lesson.all")
    return h.has(name);
  ImGuiWindow* pane = ImGui::FindWindowByName(name[0] == 'p' ? "###puzzle" : "###lesson");
  for (int turn = 0; pane != nullptr && turn < 40; ++turn) {
    const auto place = h.app().gui().widgets.find(name);
    if (place && place->min.y >= pane->Pos.y && place->max.y <= pane->Pos.y + pane->Size.y)
      return true;
    ImGui::SetScrollY(pane, static_cast<float>(100 * turn));
    h.frame(2);
  }
  return false;
}

}  // namespace ui
