#include "app/front_ends/window/features/lessons/actions.h"

#include <array>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/puzzle_run.h"

namespace ui {

namespace {

void copy_moves(Common& app) {
  const std::string moves = app.part<Puzzling>().puzzle()->game().solution();
  ImGui::SetClipboardText(moves.c_str());
  app.state().notice = tr("Copied. Paste the moves into the console to repeat them");
}

void go_on_with_lesson(Common& app) {
  if (app.part<Learning>().go_on_in_open_lesson()) return;
  app.files().leave([&app] { return app.part<Learning>().go_on(); });
}

void ask_again(Common& app) {
  app.files().leave([&app] { return app.part<Learning>().ask_again(); });
}

// An author who has tried a story goes back to it, and a lecturer stays before the class.
void close_lesson(Common& app) {
  const bool is_learner = !app.part<Guide>().lesson()->is_on_trial() && !has_audience(app.state());
  app.part<Guide>().close();
  if (is_learner) app.part<Guide>().open_course();
}

void close_puzzle(Common& app) {
  app.part<Puzzling>().close();
  if (!has_audience(app.state())) app.part<Guide>().open_course();
}

// After Look inside, the lesson is closed, and its last step opens again.
void return_to_lesson(Common& app) {
  if (app.part<Guide>().lesson() != nullptr) return app.part<Guide>().return_to_lesson();
  app.files().leave(
      [&app, path = app.state().look_at.path] { return app.part<Learning>().open_at_end(path); });
}

std::string why_no_way_back(Common& app) {
  return app.state().look_at.path.empty() ? app.state().shown.why_missing(Show::kLesson) : "";
}

void ask_what_to_hand_in(Common& app) {
  app.state().dialog.overwrite.clear();
  open_dialog(app, Dialog::kHandIn, in_last_folder(app.state(), "answers.json"));
}

std::string why_not_guided(Common& app) {
  const Shown& shown = app.state().shown;
  return shown.has(Show::kPuzzle) ? "" : shown.why_missing(Show::kLesson);
}

std::string why_nothing_begun(Common& app) {
  return app.part<Learning>().can_go_on() ? "" : tr("There is no unfinished lesson");
}

std::string why_nothing_to_ask(Common& app) {
  // This action also ends a round of questions, so it stays enabled at the last question.
  const bool some =
      app.part<Learning>().round() != nullptr || !app.part<Learning>().to_ask_again().empty();
  return some ? "" : tr("No questions are due today");
}

std::string why_nothing_learnt(Common& app) {
  return app.part<Learning>().memory().learnt().empty() ? tr("You have not started a lesson yet")
                                                        : "";
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kLessonsActions = std::to_array<ActionInfo>({
    {action::kLessons, Menu::kLesson, 1440, tr_later("Course"), "F2", key::kF2, false, tr_later("All lessons and puzzles, and how far you are"), "",
     OnWindow{.act = [](Common& app) { app.part<Guide>().toggle_course(); }, .opens = Show::kCourse}},
    {action::kLessonGoOn, Menu::kLesson, 1460, tr_later("Go on where you were"), "", 0, false, tr_later("Open the lesson that you have begun, at its step"), "",
     OnWindow{.act = go_on_with_lesson, .why_off = why_nothing_begun, .keeps_welcome = true}},
    {action::kAskAgain, Menu::kLesson, 1470, tr_later("Ask again"), "", 0, false, tr_later("Questions that you have answered wrong, after some days"), tr_later("Each comes back after 1 day, then after 3, 7 and 21."),
     OnWindow{.act = ask_again, .why_off = why_nothing_to_ask}},
    {action::kAllTools, Menu::kLesson, 1475, tr_later("All tools"), "", 0, false, tr_later("Go from a lesson or a puzzle to Watch, or back"), tr_later("Watch shows the same run, with its logs, console and timeline."),
     OnWindow{.act = [](Common& app) { app.part<Guide>().toggle_tools(); }, .why_off = why_not_guided}, kAfterLine},
    {action::kThisLesson, Menu::kLesson, 1480, tr_later("This lesson"), "", 0, false, tr_later("Move through the open lesson"), "",
     OnWindow{.within = Show::kLesson, .submenu = Menu::kThisLesson}},
    {action::kLessonNext, Menu::kThisLesson, 1490, tr_later("Next step"), "Page Down", 0, false, tr_later("Continue the lesson"), tr_later("A prediction is skipped, an open task is shown."),
     OnWindow{.act = [](Common& app) { app.part<Guide>().next(); }, .within = Show::kLesson}, kAfterLine},
    {action::kLessonFollowing, Menu::kThisLesson, 1500, tr_later("Next lesson"), "", 0, false, tr_later("Open the lesson that follows"), "",
     OnWindow{.act = [](Common& app) { app.part<Guide>().next_lesson(); }, .within = Show::kLesson}},
    {action::kLessonBack, Menu::kThisLesson, 1510, tr_later("Previous step"), "Page Up", 0, false, tr_later("Go to the previous step and its moment"), "",
     OnWindow{.act = [](Common& app) { app.part<Guide>().back(); }, .within = Show::kLesson}},
    {action::kLessonHint, Menu::kThisLesson, 1520, tr_later("Hint"), "", 0, false, tr_later("Show the hint of this step, or hide it"), "",
     OnWindow{.act = [](Common& app) { app.part<Guide>().toggle_hint(); }, .within = Show::kLesson}},
    {action::kLessonReturn, Menu::kThisLesson, 1530, tr_later("Back to the lesson"), "", 0, false, tr_later("Go to the lesson's current step"), tr_later("What you did is kept as a branch."),
     OnWindow{.act = return_to_lesson, .why_off = why_no_way_back}},
    {action::kLessonAgain, Menu::kThisLesson, 1535, tr_later("Play again"), "", 0, false, tr_later("Repeat the movement that belongs to this text"), "",
     OnWindow{.act = [](Common& app) { app.part<Guide>().play_again(); }, .within = Show::kLesson}},
    {action::kLessonMoveBack, Menu::kThisLesson, 1540, tr_later("One move back"), "", 0, false, tr_later("Take the last move back"), tr_later("What you did is kept as a branch."),
     OnWindow{.act = [](Common& app) { app.part<Guide>().step_back(); }, .within = Show::kLesson}},
    {action::kLessonInside, Menu::kThisLesson, 1550, tr_later("Look inside with Step"), "", 0, false, tr_later("Open the event that the lesson was about"), tr_later("This closes the lesson, and opens its own run."),
     OnWindow{.act = [](Common& app) { app.part<Guide>().look_inside(); }, .why_off = [](Common& app) { return app.part<Guide>().why_not_inside(); }}},
    {action::kLessonClose, Menu::kThisLesson, 1560, tr_later("Close the lesson"), "", 0, false, tr_later("Close the lesson, and go to the course"), "",
     OnWindow{.act = close_lesson, .within = Show::kLesson}, kAfterLine},
    {action::kHandIn, Menu::kLesson, 1580, tr_later("Hand in…"), "", 0, false, tr_later("Write your answers to a file for your lecturer"), tr_later("Nothing is sent anywhere."),
     OnWindow{.act = ask_what_to_hand_in, .why_off = why_nothing_learnt}, kAfterLine},
    {action::kThisPuzzle, Menu::kLesson, 1680, tr_later("This puzzle"), "", 0, false, tr_later("Go back in the open puzzle, or get a hint"), "",
     OnWindow{.within = Show::kPuzzle, .submenu = Menu::kThisPuzzle}, kAfterLine},
    {action::kPuzzleNext, Menu::kThisPuzzle, 1690, tr_later("Next puzzle"), "", 0, false, tr_later("Open the puzzle that follows"), "",
     OnWindow{.act = [](Common& app) { app.part<Puzzling>().next(); }, .within = Show::kPuzzle}},
    {action::kPuzzleBack, Menu::kThisPuzzle, 1700, tr_later("One move back"), "", 0, false, tr_later("Take the last move back"), "",
     OnWindow{.act = [](Common& app) { app.part<Puzzling>().step_back(); }, .within = Show::kPuzzle}},
    {action::kPuzzleAgain, Menu::kThisPuzzle, 1710, tr_later("Begin the puzzle again"), "", 0, false, tr_later("Take all moves back"), "",
     OnWindow{.act = [](Common& app) { app.part<Puzzling>().start_again(); }, .within = Show::kPuzzle}},
    {action::kPuzzleHint, Menu::kThisPuzzle, 1720, tr_later("Hint for the puzzle"), "", 0, false, tr_later("Show the next hint. The last one says how many moves are left"), "",
     OnWindow{.act = [](Common& app) { app.part<Puzzling>().hint(); }, .within = Show::kPuzzle}},
    {action::kPuzzleCopy, Menu::kThisPuzzle, 1730, tr_later("Copy the moves"), "", 0, false, tr_later("Copy the moves so far as text"), tr_later("Paste them into this puzzle's console to repeat them."),
     OnWindow{.act = copy_moves, .within = Show::kPuzzle}},
    {action::kPuzzleClose, Menu::kThisPuzzle, 1740, tr_later("Close the puzzle"), "", 0, false, tr_later("Close the puzzle, and go to the course"), "",
     OnWindow{.act = close_puzzle, .within = Show::kPuzzle}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> lessons_actions() { return kLessonsActions; }

}  // namespace ui
