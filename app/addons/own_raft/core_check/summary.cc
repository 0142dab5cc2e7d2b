// Words the verdict on the rows of a suite.
#include <cstdint>
#include <vector>

#include "app/addons/own_raft/core_check/suite.h"

namespace core_check {
namespace {

struct RowCounts {
  std::uint64_t all = 0, hold = 0, fail = 0, unchecked = 0;
  std::uint64_t cases = 0, situations_left_out = 0;
};

RowCounts count_rows(const std::vector<Row>& rows, bool groups) {
  RowCounts counts;
  for (const Row& row : rows) {
    if (row.group != groups) continue;
    ++counts.all;
    if (row.verdict == Verdict::kHolds) ++counts.hold;
    if (row.verdict == Verdict::kFails) ++counts.fail;
    if (row.verdict == Verdict::kNotChecked) ++counts.unchecked;
    counts.cases += row.cases;
    if (row.verdict != Verdict::kHolds) continue;
    for (const LeftOut& one : row.left_out) counts.situations_left_out += one.situations;
  }
  return counts;
}

words::Phrase with_unchecked(const words::Phrase& holding, const RowCounts& counts) {
  if (counts.unchecked == 0) return holding;
  return words::phrase("{1}, and {2} could not be checked", holding, counts.unchecked);
}

}  // namespace

words::Phrase cases_summary_of(const std::vector<Row>& rows) {
  using words::phrase;
  const RowCounts groups = count_rows(rows, true);
  if (groups.all == 0) return {};
  const words::Phrase tried = groups.cases == 1
                                  ? phrase("1 small case was tried")
                                  : phrase("{1} small cases were tried", groups.cases);
  const words::Phrase out =
      with_unchecked(phrase("{1}: {2} of {3} groups hold", tried, groups.hold, groups.all), groups);
  if (groups.situations_left_out == 0) return out;
  return phrase("{1}; your core did not come into {2} of the situations", out,
                groups.situations_left_out);
}

words::Phrase summary_of(const std::vector<Row>& rows) {
  using words::phrase;
  const RowCounts behaviours = count_rows(rows, false);
  if (behaviours.all == 0) return {};
  const words::Phrase out = with_unchecked(
      phrase("{1} of {2} behaviours hold", behaviours.hold, behaviours.all), behaviours);
  if (behaviours.fail > 0)
    return phrase("{1}; begin with the first that fails, since others build on it", out);
  const RowCounts groups = count_rows(rows, true);
  if (groups.fail > 0) return phrase("a small case fails, although {1}", out);
  if (groups.unchecked > 0) return phrase("{1}; not all groups of small cases were checked", out);
  return out;
}

}  // namespace core_check
