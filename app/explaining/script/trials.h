// Runs a scenario again without each of its lines in turn, and then with other seeds. Further runs
// test what an explanation suspects. It works a few events at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/cure.h"
#include "app/explaining/script/edits.h"
#include "app/explaining/script/runner.h"

namespace script {

// How a trial ends, compared with the scenario as it is.
enum class TrialEnd : std::uint8_t {
  kNotTried,
  kPasses,
  kTooEarly,  // it passes, but fails again if the check waits longer
  kFailsOtherwise,
  kFailsAlike,
};

struct Trial {
  std::uint64_t number = 0;  // the line that is left out, or the seed
  std::string text{};        // of that line
  TrialEnd end = TrialEnd::kNotTried;
  std::size_t line = 0;                // at which it fails; 0: none
  words::Phrase result{};              // "line 4 fails", "x on n3 is absent"; empty if it passes
  std::vector<std::size_t> repairs{};  // the lines that are left out with it
  bool needs_repairs_gone = false;     // see LeftOut
};

std::size_t count_of(const std::vector<Trial>& trials, TrialEnd end);

class Trials {
 public:
  enum class Only : std::uint8_t { kAll, kLines, kSeeds };
  static constexpr std::size_t kOtherSeeds = 20;

  // `run` is the finished run of `text` with `options`, and `recording` has that run. An own core
  // is started anew, and has to repeat that run first. `patience` is called while it takes its time
  // to answer; false stops the work.
  Trials(std::string text, Options options, Run run, session::Recording recording,
         std::function<bool()> patience = {});
  Trials(const Trials&) = delete;
  Trials& operator=(const Trials&) = delete;

  // Adds replays to the work on the lines: one without all faults that seem harmless, one without
  // those among them that are suspects, and one with each cure. Only the first call counts.
  void examine(std::vector<std::size_t> faults, std::vector<std::size_t> suspects,
               const std::vector<Cure>& cures);
  // For a caller that reads only passes_without(): no trial ends as TrialEnd::kTooEarly.
  void skip_later_checks() { checks_later_ = false; }
  // Lets the replays without single lines take only a fixed multiple of the run's own effort. The
  // suspects come first, and the lines beyond that budget are not tried.
  void limit_lines();
  // Works until `more` returns false. An empty `more` never stops it. Returns done(only).
  bool work(const std::function<bool()>& more = {}, Only only = Only::kAll);
  bool done(Only only = Only::kAll) const;
  // Measures the work so far in events, the same on every machine.
  std::uint64_t effort();

  // By line. These are the commands, waits and settings before the failure.
  const std::vector<Trial>& without_lines() const { return lines_; }
  const std::vector<Trial>& other_seeds() const { return seeds_; }
  // Returns the lines that can each be deleted alone to make it pass. Nullopt unless every line has
  // been tried.
  std::optional<std::vector<std::uint64_t>> passes_without() const;
  // Those of the examined faults that are proven to be no cause, alone or together.
  const std::vector<std::size_t>& cleared() const { return cleared_; }
  // Faults that can each be left out alone, while the scenario passes without all of them.
  const std::vector<std::size_t>& joint_causes() const { return joint_causes_; }
  // The first of the examined cures with which the scenario passes.
  const std::optional<Cure>& cure() const { return cure_; }
  // If true, an own core has not repeated itself, and no trial has a result.
  bool core_differs() const { return core_differs_; }
  const Verdict& verdict() const { return *run_.verdict; }

 private:
  // A replay that comes after those of the single lines.
  struct FollowUp {
    enum class Kind : std::uint8_t { kLaterCheck, kAllFaults, kFaultsTogether, kCure };
    Kind kind{};
    std::size_t trial = 0;  // for kLaterCheck: its place in lines_
    Cure cure{};
  };

  void begin_next(Only only);
  LeftOut without(std::string_view text, std::size_t line);
  std::string without_harmless(std::vector<std::size_t>& faults);
  std::string text_for(const FollowUp& next);
  void conclude();
  void conclude_follow_up(const Verdict& tried);
  bool has_core_changed_answers();

  std::string text_;
  Options options_;
  Run run_;
  session::Recording recording_;
  std::optional<session::Session> original_;  // leave_out() reads it; made on first use
  std::function<bool()> patience_;
  std::vector<Trial> lines_, seeds_;
  std::vector<std::size_t> faults_, joint_causes_;
  std::vector<std::size_t> untried_;  // places in lines_; the last one is next
  std::size_t seeds_tried_ = 0;
  std::deque<FollowUp> follow_ups_;
  bool examined_ = false, checks_later_ = true;
  std::vector<std::size_t> suspects_, cleared_;
  std::optional<Cure> cure_;
  std::optional<Runner> runner_;
  Only running_ = Only::kAll;  // kAll: an own core repeats the whole run
  std::size_t orphan_ = 0;     // see LeftOut::orphan
  bool core_repeated_ = false, core_differs_ = false, impatient_ = false;
  std::size_t checked_calls_ = 0;
  std::uint64_t effort_ = 0, effort_for_lines_ = UINT64_MAX;
};

}  // namespace script
