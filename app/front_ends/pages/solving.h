// A puzzle that is played on a web page.
#pragma once

#include <memory>
#include <string>

#include "app/front_ends/pages/live.h"
#include "app/teaching/progress/memory.h"
#include "app/teaching/puzzle/standing.h"

namespace pages {

// The acts:
//   move N     makes the Nth of the possible moves, counted from 0
//   tap X Y    delivers the message at this point of the picture, if there is one
//   play LINES makes the moves of a solution
//   undo, again, hint, logs
class Solving final : public Live {
 public:
  // Progress is kept under `name`, unless that is empty. `measure` and `memory` must outlive the
  // result.
  static Result<std::unique_ptr<Solving>> begin(puzzle::Puzzle puzzle, std::string name,
                                                const scene::TextMeasure& measure,
                                                progress::Memory& memory);

  session::Session& session() override { return session_; }
  Status act(std::string_view line) override;
  std::string kept() override;
  Frame frame(double seconds, const Room& room) override;
  // The page's pieces, without the search for the goal.
  Frame still(const Room& room, double seconds = 0);
  Look look_in(const Room& room) const;

 private:
  Solving(puzzle::Game game, session::Session session, std::string name,
          const scene::TextMeasure& measure, progress::Memory& memory);
  Status make(const sim::Command& command);
  Status tap(scene::Point point);
  Status play(std::string_view lines);
  std::string moves_html(const Room& room);
  std::string news_html() const;
  std::string result_html() const;

  puzzle::Game game_;
  session::Session session_;
  const std::string name_;
  const scene::TextMeasure& measure_;
  progress::Memory& memory_;
  Canvas canvas_;
  puzzle::Lookout lookout_;
  std::size_t hints_ = 0;
  bool logs_ = false;
  bool has_logs_ = false;
  bool drawn_ = false;  // the last move is on the screen, so the search may block the page
};

}  // namespace pages
