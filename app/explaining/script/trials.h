// Runs a scenario again without each of its lines in turn, and then with other seeds. It works a
// few events at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/runner.h"

namespace script {

// How a trial ends, compared with the scenario as it is.
enum class TrialEnd : std::uint8_t { kNotTried, kPasses, kFailsOtherwise, kFailsAlike };

struct Trial {
  std::uint64_t number = 0;  // the line that is left out, or the seed
  std::string text{};        // of that line
  TrialEnd end = TrialEnd::kNotTried;
  std::size_t line = 0;    // at which it fails; 0: none
  words::Phrase result{};  // "line 4 fails", "x on n3 is absent"; empty if it passes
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

  // Works until `more` returns false. An empty `more` never stops it. Returns done(only).
  bool work(const std::function<bool()>& more = {}, Only only = Only::kAll);
  bool done(Only only = Only::kAll) const;
  // Measures the work so far in events, the same on every machine.
  std::uint64_t effort();

  // By line. These are the commands, waits and settings before the failure.
  const std::vector<Trial>& without_lines() const { return lines_; }
  const std::vector<Trial>& other_seeds() const { return seeds_; }
  // Nullopt unless every line has been tried.
  std::optional<std::vector<std::uint64_t>> passes_without() const;
  // If true, an own core has not repeated itself, and no trial has a result.
  bool core_differs() const { return core_differs_; }
  const Verdict& verdict() const { return *run_.verdict; }

 private:
  void begin_next(Only only);
  void conclude();
  bool has_core_changed_answers();

  std::string text_;
  Options options_;
  Run run_;
  session::Recording recording_;
  std::optional<session::Session> original_;  // leave_out() reads it; made on first use
  std::function<bool()> patience_;
  std::vector<Trial> lines_, seeds_;
  std::size_t lines_tried_ = 0, seeds_tried_ = 0;
  std::optional<Runner> runner_;
  Only running_ = Only::kAll;  // kAll: an own core repeats the whole run
  std::size_t orphan_ = 0;     // see LeftOut::orphan
  bool core_repeated_ = false, core_differs_ = false, impatient_ = false;
  std::size_t checked_calls_ = 0;
  std::uint64_t effort_ = 0;
};

}  // namespace script
