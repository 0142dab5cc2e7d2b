// A slider is a sentence with a number that the reader can move. Each value is tried in many short
// runs of the real cluster, and the sentence shows the measured result. The author writes no
// results.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/time.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/statement.h"
#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/markdown.h"
#include "raft/result.h"

namespace lesson {

// The reader waits for the results, so these limits keep a slider's runs to a second or two.
inline constexpr std::size_t kMostValues = 40;
inline constexpr std::uint64_t kMostRuns = 1000;  // runs for each value
// The most ticks that all runs of a slider may take together. An `until` counts as if it waited
// until its timeout.
inline constexpr std::uint64_t kMostTicks = 1'000'000;

// One result that is measured in the runs. Results are stored as integers, multiplied by 1000.
struct Measure {
  std::string name;
  bool counts = false;  // true: count the runs in which a predicate holds; false: average
  std::string source;   // its line as written, with {name} not yet replaced
  std::size_t line = 1;
};

// One side of a Claim: a number or a measured result. For example, "split at 2" is the result of
// the measure "split" when the slider is set to 2.
struct Operand {
  std::optional<std::size_t> measure;
  std::size_t value = 0;  // index into Slider::values
  std::uint64_t thousandths = 0;
};

// An `expect` line that compares results. `lesson check` tests it.
struct Claim {
  Operand left, right;
  scenario::Comparison comparison = scenario::Comparison::kEqual;
  std::string source;
  scenario::Place place;
};

// A piece of the sentence.
struct SentencePart {
  enum class Kind : std::uint8_t { kText, kValue, kResult };
  Kind kind = Kind::kText;
  Span span;                // the text of a kText; for other kinds, only the style
  std::size_t measure = 0;  // for kResult: index into Slider::measures
};

struct Slider {
  std::string file;
  std::size_t line = 1;                // line of the opening fence
  std::vector<SentencePart> sentence;  // the only part that a translation changes
  std::string rules;                   // the lines below the sentence, as written
  std::size_t rules_line = 1;          // the line number where `rules` begins
  std::string name;                    // the name of the number that the reader moves
  std::vector<sim::Duration> values;   // two or more, ascending; any numbers, despite the type
  std::size_t at = 0;                  // index of the initial value
  std::uint64_t runs = 100;            // for each value, with the seeds 1, 2, …
  std::vector<Measure> measures;       // one or more
  std::vector<Claim> claims;
  std::string script;  // `rules` with every line that is not a command left blank
};

// Reads a fenced block, and appends its mistakes to `complaints`.
Slider read_slider(const Block& block, const std::string& file, std::vector<Complaint>& complaints);

// The results for one value, in thousandths, indexed by measure.
using Totals = std::vector<std::uint64_t>;
// The results indexed by value; nullopt: not known yet.
using Curve = std::vector<std::optional<Totals>>;

// Runs the script `runs` times with one slider value, and adds the results to `sums`. Calls `more`
// before each run, and fails with kUnavailable if it returns false. Also fails if a command or an
// `expect` fails.
// That error begins with the file and line.
Status play_runs(const Slider& slider, std::size_t value, std::uint64_t first_seed,
                 std::uint64_t runs, Totals& sums, const std::function<bool()>& more = {});
// Turns the sums over all runs of a value into counts and averages.
Totals totals_of(const Slider& slider, Totals sums);
Result<Totals> play_value(const Slider& slider, std::size_t value);
// Returns the cached results, which last until the program exits. The cache key is the text of
// Slider::rules, so translations share their results.
Curve& known_results(const Slider& slider);
// Plays the values whose results are not cached yet.
Result<Curve> play_all(const Slider& slider);

// Appends an error for each false claim, and a note if the slider has no claims.
void check_slider(const Slider& slider, std::vector<std::string>& errors,
                  std::vector<std::string>& notes);

// Rounds to one decimal and omits ".0": "7", "12.5".
std::string result_text(std::uint64_t thousandths);
// Plays all runs. Returns the sentence at its initial value, and a table of all values.
std::vector<std::string> for_terminal(const Slider& slider, std::size_t width);

}  // namespace lesson
