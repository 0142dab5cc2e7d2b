#include "app/front_ends/window/features/lessons/puzzling.h"

#include <span>
#include <utility>

#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"

namespace ui {

using words::tr;

Puzzling::Puzzling(session::Session& session, UiState& state, Playback& playback, Files& files,
                   Look& look)
    : session_(session), state_(state), playback_(playback), files_(files), look_(look) {}

PuzzleRun* Puzzling::puzzle() { return playback_.own_run().puzzle.get(); }

bool Puzzling::takes(const std::string& path) {
  if (files::is_stream(path)) return false;
  const auto text = lesson::read_lesson_file(path);
  return text && puzzle::is_puzzle(*text);
}

Status Puzzling::open(const std::string& path, std::uint64_t rules) {
  RAFT_TRY_ASSIGN(PuzzleRun::Opened opened, PuzzleRun::open(path, rules));
  files_.begin(std::move(opened.session));
  playback_.open_puzzle(std::move(opened.run));
  files_.forgive();
  if (const auto text = lesson::read_lesson_file(path)) look_.expect_drawn(*text);
  state_.file.clear();
  state_.notice.clear();
  state_.playing = false;
  state_.welcome_open = state_.faults_open = false;
  state_.stage_view = StageView::kRing;
  state_.inbox = false;
  state_.pane_open = false;
  return ok();
}

void Puzzling::follow() {
  if (puzzle() == nullptr || session_.seeking()) return;
  files_.forgive();  // moves are quick to repeat, so never ask to save them
  // A look back under All tools may have ended inside a move.
  if (!state_.shown.has(Show::kAllTools)) (void)puzzle()->resume(session_);
  puzzle()->follow(session_);
}

void Puzzling::step_back() {
  if (puzzle() == nullptr) return;
  state_.notice = puzzle()->step_back(session_) ? "" : tr("No moves yet");
  playback_.arrive();
}

void Puzzling::start_again() {
  if (puzzle() == nullptr) return;
  while (puzzle()->step_back(session_)) {
  }
  playback_.arrive();
  state_.notice.clear();
}

void Puzzling::hint() {
  if (puzzle() == nullptr) return;
  PuzzleRun& run = *puzzle();
  // After the puzzle's own hints, one extra hint shows the number of moves to the goal.
  if (run.hints <= run.game().puzzle().hints.size()) ++run.hints;
}

void Puzzling::speak() {
  const bool chinese = state_.language == words::Language::kChinese;
  // A puzzle that was opened at startup keeps the language of its file.
  if (puzzle() == nullptr || !look_.ready() || lesson::is_translation(puzzle()->path()) == chinese)
    return;
  const std::string path = puzzle()->path();
  const puzzle::Game before = puzzle()->game();
  const std::size_t hints = puzzle()->hints;
  const bool has_tools = state_.shown.has(Show::kAllTools);
  const std::string twin = chinese ? lesson::translation_path(path) : lesson::original_path(path);
  if (!open(twin, before.puzzle().bounds.rules)) return;
  puzzle()->hints = hints;
  if (has_tools) state_.shown.open(Show::kAllTools);
  for (const puzzle::Made& move : std::span(before.made()).last(before.count())) {
    const Result<sim::Command> command = scenario::parse_command(move.line);
    if (!command || !puzzle()->act(session_, *command)) return;
  }
}

void Puzzling::turn_page() {
  if (puzzle() == nullptr) return;
  if (puzzle()->game().count() == 0 || puzzle()->game().solved()) return next();
  state_.notice = tr("This puzzle is not solved yet. Click “Next puzzle” to leave it");
}

void Puzzling::next() {
  if (puzzle() == nullptr) return;
  const std::string path = puzzle()->next_path();
  if (path.empty()) {
    state_.notice = tr("This is the last puzzle");
    return;
  }
  files_.forgive();
  if (const Status opened = open(path); !opened) state_.notice = opened.error().message;
}

void Puzzling::close() {
  if (puzzle() == nullptr) return;
  playback_.close_puzzle();
  state_.pane_open = true;
}

}  // namespace ui
