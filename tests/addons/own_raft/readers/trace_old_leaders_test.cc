// An acknowledgement to a leader whose term is over, and replies that only look like one.
#include "tests/addons/own_raft/readers/told.h"

namespace check_test {
namespace {

const std::string kLeadsTerm1 = told(1, 1, 1, R"("kind":"role","role":"leader")");
const std::string kLearnsTerm2 = told(2, 2, 2, R"("kind":"term")");

std::string receives(int term, const std::string& more = "") {
  return told(3, 2, term, R"("kind":"receive","type":"append","from":1)" + more);
}
std::string appends(int term) {
  return told(3, 2, term, R"("kind":"append","entries":[[1,1,"a"]])");
}
std::string replies(const std::string& more) {
  return told(4, 2, 2, R"("kind":"send","type":"append-reply","to":1)" + more);
}

TEST(TraceOldLeaders, TheAcknowledgementIsReportedAtItsLine) {
  const auto report = check::check_trace(
      one_run(kLeadsTerm1 + kLearnsTerm2 + replies(R"(,"index":1)") + kLearnsTerm2).records);
  ASSERT_EQ(broken_in(report), Names{"leader-completeness"});
  EXPECT_EQ(report.violations[0].event, 3u);
  EXPECT_EQ(report.violations[0].text.english(),
            "n2 is in term 2, but acknowledges an append of n1, leader of the older term 1: it has "
            "to reject it");
}

TEST(TraceOldLeaders, WhateverShowsIt) {
  const std::string late = replies(R"(,"index":1,"message_term":1)");
  for (const std::string& trace :
       {kLearnsTerm2 + receives(2, R"(,"message_term":1)") + replies(R"(,"reject":false)"),
        kLeadsTerm1 + appends(1) + kLearnsTerm2 + receives(2) + late,
        kLearnsTerm2 + appends(2) + late}) {
    EXPECT_EQ(broken_in(trace), Names{"leader-completeness"}) << trace;
  }
}

TEST(TraceOldLeaders, WhatIsRight) {
  const std::string late = replies(R"(,"index":1,"message_term":1)");
  const std::string waited = kLeadsTerm1 + receives(1) + appends(1) + kLearnsTerm2;
  for (const std::string& trace :
       {waited + late, waited + receives(2) + late,
        waited + receives(2) + replies(R"(,"reject":true)") + late,
        // etcd's way to name the new term.
        waited + receives(2) + replies(R"(,"reject":false,"index":0)"),
        // n1 leads again, though the clock of its file says so later.
        waited + receives(2) + replies(R"(,"index":1)") +
            told(5, 1, 2, R"("kind":"role","role":"leader")"),
        // Nothing is known of n1.
        kLearnsTerm2 + receives(2) + appends(2) + replies(R"(,"index":1)")}) {
    EXPECT_EQ(broken_in(trace), Names{}) << trace;
  }
}

}  // namespace
}  // namespace check_test
