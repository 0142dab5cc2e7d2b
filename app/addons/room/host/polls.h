// The votes of a lecture: a poll for each time that a question was asked.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/addons/room/room/wire.h"
#include "app/presenting/board.h"

namespace host {

using room::Poll;

class Polls {
 public:
  Polls() = default;
  explicit Polls(std::vector<Poll> earlier) : polls_(std::move(earlier)) {}
  const std::vector<Poll>& all() const { return polls_; }

  // Call with the question on the wall. One that is asked anew starts without votes. One that
  // is only revisited keeps its votes, and stays closed if it has any. If only the lecturer sees
  // the question, no poll opens or closes.
  void follow(const presenting::Board& board, bool class_sees = true);
  // Takes the counts from the report.
  void count(const room::Report& report);
  // Returns null if no question is shown, or if the phones were never asked it.
  const Poll* shown() const { return shown_ ? &polls_[*shown_] : nullptr; }
  // The shown question without what would give its answer away.
  std::optional<room::Question> for_phones() const;
  bool can_vote_again() const;
  void vote_again();

  bool has_votes() const;
  // A row for each answer of each question that got a vote.
  std::string csv() const;

 private:
  std::vector<Poll> polls_;
  std::optional<std::size_t> shown_;
};

}  // namespace host
