#include "app/addons/own_raft/trace_checks/packed_trace.h"

#include <gtest/gtest.h>

#include "app/addons/own_raft/readers/trace_runs.h"

namespace check {
namespace {

TraceRecord numbered(std::uint64_t line) {
  TraceRecord record;
  record.line = line;
  if (line % 2 == 0) return record;
  record.commit = raft::Index{line % 3 == 0 ? 0 : UINT64_MAX};
  record.reject = false;
  record.known = sim::FactKind::kStart;
  record.entries = {{{line}, {2}, std::string(line % 300, 'x')}};
  record.cuts = TraceCuts{{{1}, {2}}};
  record.to = sim::Endpoint{{}, line};
  return record;
}

TEST(PackedTrace, GivesBackEachLineAndNothingOfTheLineBefore) {
  PackedTrace trace;
  for (std::uint64_t line = 1; line <= 20000; ++line) trace.add(numbered(line));
  trace.edit([](TraceRecord& record) { record.term.value = record.line + 1; });
  ASSERT_EQ(trace.size(), 20000U);
  std::uint64_t line = 0;
  trace.drain([&](const TraceRecord& record) {
    const TraceRecord expected = numbered(++line);
    ASSERT_EQ(record.term.value, line + 1);
    ASSERT_EQ(std::tie(record.commit, record.reject, record.known, record.entries, record.cuts,
                       record.to),
              std::tie(expected.commit, expected.reject, expected.known, expected.entries,
                       expected.cuts, expected.to));
  });
  EXPECT_EQ(line, 20000U);
  EXPECT_TRUE(trace.empty());
}

TEST(TraceReader, CountsLinesAcrossParts) {
  TraceReader reader(Originals::kDrop);
  reader.begin_file("a.jsonl");
  ASSERT_TRUE(reader.add("# a title\n\n{\"tick\":0,\"node\":1,\"kind\":\"start\",\"term\":0}\n"));
  const Status wrong = reader.add("\n{\"tick\":1}\n");
  ASSERT_FALSE(wrong);
  EXPECT_TRUE(wrong.error().message.starts_with("a.jsonl: line 5: ")) << wrong.error().message;
}

}  // namespace
}  // namespace check
