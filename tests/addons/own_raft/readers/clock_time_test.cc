#include "app/addons/own_raft/readers/clock_time.h"

#include "app/addons/own_raft/readers/trace_file.h"
#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

std::int64_t milliseconds_between(const std::string& earlier, const std::string& later) {
  const auto from = check::read_clock_time(earlier), to = check::read_clock_time(later);
  if (!from || !to) return -1;
  return static_cast<std::int64_t>(to->at.millis - from->at.millis) / 100;
}

TEST(ClockTime, FormsOfLoggers) {
  const std::string base = "2026-02-11 17:53:51";
  for (const char* later :
       {"2026/02/11 17:53:52.250", "2026-02-11T17:53:52,25Z", "11.02.2026 17:53:52.250000001",
        "2026-02-11T18:53:52.250+01:00", "2026-02-11 12:53:52.25 -0500 EST",
        "Feb 11, 2026 5:53:52.25 PM", "11/Feb/2026:17:53:52.25", "20260211 17:53:52:250"}) {
    EXPECT_EQ(milliseconds_between(base, later), 1250) << later;
  }
  EXPECT_EQ(milliseconds_between("9:59:59,5", "10:00:00"), 500);
  EXPECT_EQ(milliseconds_between("0211 17:53:51.1", "Feb 11 17:53:52"), 900);
  EXPECT_EQ(milliseconds_between("00:59.9", "01:00.0"), 100);
  EXPECT_EQ(milliseconds_between("2024-12-31 23:59:59", "2025-01-01 00:00:00"), 1000);
  EXPECT_EQ(milliseconds_between("2024-02-29 23:59:59", "2024-03-01 00:00:00"), 1000);
  EXPECT_EQ(milliseconds_between("2026-02-28 23:59:59", "2026-03-01 00:00:00"), 1000);
}

TEST(ClockTime, WhatIsNoneOrAmbiguous) {
  for (const char* text : {"", "12", "12:30", "25:00:00", "10:61:00", "2026-02-30 10:00:00",
                           "2026-13-01 10:00:00", "02/11/2026 10:00:00", "2026-02-11"}) {
    EXPECT_FALSE(check::read_clock_time(text)) << text;
  }
}

std::string at(const std::string& time, int node) {
  return R"({"tick":")" + time + R"(","node":)" + std::to_string(node) +
         R"(,"kind":"term","term":1})" + "\n";
}

TEST(ClockTime, FilesPassMidnight) {
  const auto runs =
      runs_of({{"a", at("00:00:01", 2)}, {"b", at("23:59:59", 1) + at("00:00:02", 1)}});
  ASSERT_EQ(runs.size(), 1u);
  std::vector<std::uint64_t> ticks;
  for (const auto& record : runs[0].records) ticks.push_back(record.at.millis / 1000);
  EXPECT_EQ(ticks, (std::vector<std::uint64_t>{0, 200, 300}));
}

TEST(ClockTime, ALineWithoutATimeDoesNotMoveTheBeginning) {
  const auto run = one_run(told(0, 0, 0, R"("kind":"run")") + at("10:00:00", 1));
  EXPECT_EQ(run.records.back().at.millis, 0u);
}

TEST(ClockTime, ClocksThatDoNotCompareAreRefused) {
  EXPECT_FALSE(check::read_traces({{"a", at("10:00:00", 1)}, {"b", at("2026-02-11 10:00:00", 2)}}));
  EXPECT_FALSE(check::read_trace(at("10:00:00", 1) + told(5, 1, 1, R"("kind":"term")")));
}

}  // namespace
}  // namespace check_test
