// A sentence of a lesson with a number in it that the reader moves, and with what becomes of it:
// each value is tried in many short runs of the real cluster, and what they come to is counted. No
// result is written by the lesson's author. Plain values.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/time.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/statement.h"
#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/markdown.h"
#include "raft/result.h"

namespace lesson {

// Somebody waits for the result: a second or two is what a slider may take.
inline constexpr std::size_t kMostValues = 40;
inline constexpr std::uint64_t kMostRuns = 1000;  // of each value
// Of all runs together, with each `until` at its longest.
inline constexpr std::uint64_t kMostTicks = 1'000'000;

// What is read off the runs. In whole numbers a thousandth is the unit, as in times.
struct Measure {
  std::string name;
  bool counts = false;  // runs in which something holds; else the average of a number
  std::string source;   // its line, with the value's place
  std::size_t line = 1;
};

// "split at 2", or a number.
struct Operand {
  std::optional<std::size_t> measure;
  std::size_t value = 0;  // of the slider, by its place
  std::uint64_t thousandths = 0;
};

// What the lesson says of the results.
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
  Span span;                // kText; the style of the others, too
  std::size_t measure = 0;  // kResult
};

struct Slider {
  std::string file;
  std::size_t line = 1;                // of the fence
  std::vector<SentencePart> sentence;  // the only thing that a translation has in its own words
  std::string rules;                   // what stands below it, as written
  std::size_t rules_line = 1;          // where that begins
  std::string name;                    // of the value
  std::vector<sim::Duration> values;   // two or more, ascending; whatever they mean
  std::size_t at = 0;                  // where it stands at first
  std::uint64_t runs = 100;            // of each value, with the seeds from 1 on
  std::vector<Measure> measures;       // one or more
  std::vector<Claim> claims;
  std::string script;  // the commands, each in its line of the rules
};

// Takes a fenced block, and appends what is wrong to `complaints`.
Slider read_slider(const Block& block, const std::string& file, std::vector<Complaint>& complaints);

// What the runs of one value come to, in thousandths, by measure.
using Totals = std::vector<std::uint64_t>;
// By value; nullopt: not known yet.
using Curve = std::vector<std::optional<Totals>>;

// Adds to `sums` what some runs of a value come to, from a seed on. `more` is asked before each;
// once it says no, the result is kUnavailable. Errors: a command that cannot be done, or an
// `expect` that does not hold; begins with its place.
Status play_runs(const Slider& slider, std::size_t value, std::uint64_t first_seed,
                 std::uint64_t runs, Totals& sums, const std::function<bool()>& more = {});
// What the sums of all runs of a value come to.
Totals totals_of(const Slider& slider, Totals sums);
Result<Totals> play_value(const Slider& slider, std::size_t value);
// What is known of the results, for as long as the program runs: the same rules come to the same,
// in each language of the lesson.
Curve& known_results(const Slider& slider);
// Plays what is not known yet.
Result<Curve> play_all(const Slider& slider);

// What the runs do not bear out, and what is odd but not wrong; each begins with its place.
void check_slider(const Slider& slider, std::vector<std::string>& errors,
                  std::vector<std::string>& notes);

// "7", "12.5": with one decimal where there is one.
std::string result_text(std::uint64_t thousandths);
// For a terminal: the sentence as it begins, and a row for each value. Plays all runs.
std::vector<std::string> for_terminal(const Slider& slider, std::size_t width);

}  // namespace lesson
