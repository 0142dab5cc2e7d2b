// Remembers what somebody has learnt, from one start of the program to the next, on this machine
// alone. What is remembered is kept at once, beside what other windows have kept meanwhile.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/teaching/progress/learnt.h"
#include "app/teaching/progress/question.h"
#include "app/teaching/progress/store.h"

namespace progress {

Seconds wall_clock();

class Memory {
 public:
  using Clock = std::function<Seconds()>;
  // Without a store it lasts as long as the program.
  explicit Memory(Clock clock = wall_clock) : clock_(std::move(clock)) {}
  void keep_in(std::unique_ptr<Store> store);

  // --- `lesson`: its name, as lesson::name_of() has it. `choice`: from 1.
  void remember_answer(const std::string& lesson, const QuestionPlace& question,
                       std::uint64_t choice, bool right);
  // The furthest step that was shown, from 1, of how many. `file`: of a lesson that did not come
  // with the program; else empty.
  void remember_step(const std::string& lesson, std::uint64_t step, std::uint64_t steps,
                     bool finished, const std::string& file = {});

  // --- `puzzle`: a name that stays. Of several solutions the shortest counts.
  void remember_solved(const std::string& puzzle, std::uint64_t moves);
  bool solved(const std::string& puzzle) const { return best(puzzle).has_value(); }
  std::optional<std::uint64_t> best(const std::string& puzzle) const;  // the fewest moves

  const Learnt& learnt() const { return learnt_; }
  Seconds now() const { return clock_(); }
  // Counts up whenever what is learnt has changed.
  std::uint64_t version() const { return version_; }

  // Takes over what other windows have kept since.
  void refresh();
  // All of it, also what lies damaged beside it. Errors: why not.
  Status forget();
  // Why something is not kept, or was damaged; each is said once. Empty: nothing.
  std::string take_problem() { return std::exchange(problem_, {}); }

 private:
  void remember(const Learnt& entry);
  Result<Learnt> read(const std::string& text) const;
  void tell(const Status& done);

  Clock clock_;
  std::unique_ptr<Store> store_;  // null: none
  Learnt learnt_;
  Learnt waiting_;  // is not in the store yet
  std::string stamp_;
  std::uint64_t version_ = 0;
  std::string problem_, told_;
};

}  // namespace progress
