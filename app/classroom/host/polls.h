// The votes of a lecture: a poll for each time that a question was asked.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/classroom/room/slide.h"
#include "app/presenting/board.h"

namespace host {

struct Poll {
  std::string lesson, title;  // the lesson's name and its title
  std::size_t index = 0;      // lesson::Predict::index
  room::Question question;    // with its right answers, decided or not
  std::vector<std::uint64_t> first, second;

  std::uint64_t votes_now() const;
};

class Polls {
 public:
  // Call with the question on the wall. One that is asked anew starts without votes. One that
  // is only revisited keeps its votes, and stays closed if it has any.
  void follow(const presenting::Board& board);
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
