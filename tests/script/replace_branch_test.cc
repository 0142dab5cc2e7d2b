#include "app/simulation/session/replace_branch.h"

#include "app/simulation/session/record_log.h"
#include "app/simulation/session/run_end.h"
#include "tests/script/runner_test.h"

namespace script::runner_test {
namespace {

using session::finished_run;
using session::Session;

const std::string kSharedPast = "nodes 3\ncampaign n1\ntick 5\nput x 1\n";

// Its second branch leaves main at tick 10, and is active.
Session forked_session() {
  Session session = finished_run(kSharedPast + "tick 10\nbookmark \"of main\"\ncrash n2\ntick 5\n");
  EXPECT_TRUE(session.seek(session::AtTick{{10000}}));
  play(session, "crash n3\ntick 10");
  return session;
}

// Both the session and its file must replay each branch with the recorded digests.
void expect_sound(Session& session) {
  const auto loaded =
      session::decode_recording(session::encode_recording(session.recording()), "test");
  ASSERT_TRUE(loaded) << loaded.error().message;
  Result<Session> opened = Session::replay(loaded->recording);
  ASSERT_TRUE(opened) << opened.error().message;
  for (std::size_t branch = 0; branch < session.branches(); ++branch) {
    ASSERT_TRUE(session.open_branch(branch));
    ASSERT_TRUE(opened->open_branch(branch));
    EXPECT_EQ(session.cluster().clone().digest(), opened->cluster().clone().digest());
    EXPECT_EQ(session.milestones().size(), opened->milestones().size());
  }
}

TEST(ReplaceBranch, OtherBranchesStayWhole) {
  for (const std::size_t edited : {0U, 1U}) {
    Session session = forked_session();
    ASSERT_TRUE(session.open_branch(edited));
    const session::Recording before = session.recording();
    Session run = finished_run(kSharedPast + "tick 7\nput y 2\ntick 30\n");
    const sim::Digest digest = run.cluster().clone().digest();
    ASSERT_TRUE(can_replace_branch(session, run));
    replace_branch(session, std::move(run), {});
    EXPECT_EQ(session.cluster().clone().digest(), digest);
    EXPECT_EQ(session.branches(), 2U);
    EXPECT_EQ(session.branch(edited).name, before.branch(edited).name);
    EXPECT_TRUE(session.branch(1 - edited) == before.branch(1 - edited));
    play(session, "tick 1\nheal");
    expect_sound(session);
  }
}

TEST(ReplaceBranch, TheSharedPastCannotChange) {
  const Session session = forked_session();
  EXPECT_EQ(shared_until(session)->at.millis, 10000U);
  EXPECT_TRUE(can_replace_branch(session, finished_run(kSharedPast + "tick 2\ntick 3\n")));
  for (const std::string& text :
       {kSharedPast + "tick 4.999\n", kSharedPast + "tick 4.999\nheal\ntick 9\n",
        "seed 2\n" + kSharedPast + "tick 9\n", std::string("nodes 3\ncampaign n1\ntick 20\n")})
    EXPECT_FALSE(can_replace_branch(session, finished_run(text))) << text;
}

TEST(ReplaceBranch, AnExpectationAtTheForkStaysWithItsBranch) {
  const std::string stale = kSharedPast + "cut n3 *\ntick 5\nget x via n3 read=local\ntick 3\n";
  const std::string expectation = "expect violation linearizability\n";
  Session session = *ran(stale).take_session();
  ASSERT_TRUE(session.fork());
  play(session, expectation);
  Session run = finished_run(stale + expectation + "heal\n");
  ASSERT_TRUE(can_replace_branch(session, run));
  replace_branch(session, std::move(run), {});
  EXPECT_TRUE(session.branch(0).marks.empty());
  EXPECT_EQ(session.branch(1).marks.size(), 1U);
}

TEST(ReplaceBranch, MarksMadeByHandKeepTheirTick) {
  Runner old = ran("bookmark \"old\"\ntick 15\n");
  Session session = *old.take_session();
  play(session, "bookmark \"mine\"\ntick 20\nsay \"late\"");
  replace_branch(session, finished_run("nodes 3\nbookmark \"new\"\ntick 20\n"), old.run().marks);
  using enum session::MarkKind;
  EXPECT_EQ(session.all_marks(),
            (std::vector<session::Mark>{
                {kBookmark, {}, "new"},
                {kBookmark, finished_run("nodes 3\ntick 15\n").position(), "mine"},
                {kNote, session.tip(), "late"}}));
  expect_sound(session);
}

TEST(ReplaceBranch, TheJournalAndAKeptFolderFollow) {
  struct : session::JournalSink {
    bool append(std::string_view record, bool) override { return !bytes.append(record).empty(); }
    bool rewrite(const session::Recording& recording) override {
      return !bytes.assign(session::encode_unfinished(recording)).empty();
    }
    std::string bytes;
  } journal;
  Session session = finished_run("put x 1\ntick 30\n");
  session.set_journal(&journal);
  const session::EndMark before = end_mark_of(session);
  replace_branch(session, finished_run("put x 2\ntick 30\n"), {});
  EXPECT_EQ(end_mark_of(session).events, before.events);
  EXPECT_NE(end_mark_of(session), before);
  for (const char* lines : {"", "tick 1\ncrash n1"}) {
    play(session, lines);
    const auto recovered =
        Session::replay(session::decode_recording(journal.bytes, "journal")->recording);
    ASSERT_TRUE(recovered);
    EXPECT_EQ(recovered->cluster().digest(), session.cluster().clone().digest());
  }
}

TEST(ReplaceBranch, ACopyIsIndependent) {
  Session session = forked_session();
  const session::Recording before = session.recording();
  Session copy = copy_of(session);
  EXPECT_TRUE(copy.recording() == before);
  ASSERT_TRUE(copy.back(20));
  play(copy, "put z 1\ntick 5");
  expect_sound(copy);
  EXPECT_TRUE(session.recording() == before);
  expect_sound(session);
}

}  // namespace
}  // namespace script::runner_test
