// Time travel with a program that may not be there any more.
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/answers.h"
#include "app/simulation/session/own_program.h"
#include "app/support/files/deflate.h"
#include "recording.pb.h"
#include "tests/addons/own_raft/own/own_test.h"

namespace own {
namespace {

using session::Session;

constexpr std::string_view kRun = R"(nodes 3
campaign n1
until leader n1 within 40
put x 1
until result r1 = ok within 40
bookmark "written"
crash n1
until leader n2 or leader n3 within 100
restart n1
tick 10
)";

Session reopened(const Session& session) {
  const auto loaded =
      session::decode_recording(session::encode_recording(session.recording()), "the recording");
  EXPECT_TRUE(loaded.has_value()) << loaded.error().message;
  auto opened = Session::replay(loaded->recording);
  EXPECT_TRUE(opened.has_value()) << opened.error().message;
  return *std::move(opened);
}

sim::Command command(std::string_view line) { return *scenario::parse_command(line); }

TEST(OwnRecording, OpensWholeWithoutTheProgram) {
  const auto outcome = run(kRun, python_core());
  ASSERT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  Session session = reopened(*outcome.session);
  EXPECT_FALSE(program_of(session)->may_run());
  EXPECT_EQ(program_of(session)->command(), python_core());
  EXPECT_EQ(session.position(), outcome.session->position());
  EXPECT_EQ(session.cluster().digest(), outcome.session->cluster().digest());
  // Back and forth, and nothing new.
  ASSERT_TRUE(session.seek(session::AtBookmark{"written"}));
  EXPECT_EQ(session.cluster().nodes_view().leader, raft::NodeId{1});
  ASSERT_TRUE(session.seek(session::AtEnd{}));
  EXPECT_EQ(session.cluster().digest(), outcome.session->cluster().digest());
  EXPECT_FALSE(session.step_event());
  const Status done = session.act(command("put y 2"));
  ASSERT_FALSE(done);
  EXPECT_NE(done.error().message.find("raft.py"), std::string::npos) << done.error().message;
}

TEST(OwnRecording, GoesOnWhereThePersonStartsTheProgram) {
  const auto outcome = run(kRun, python_core());
  Session session = reopened(*outcome.session);
  ASSERT_TRUE(program_of(session)->allow(python_core()));
  ASSERT_TRUE(session.seek(session::AtBookmark{"written"}));
  const std::size_t known = program_of(session)->steps().size();
  ASSERT_TRUE(session.act(command("put y 2")));
  EXPECT_EQ(session.branches(), 2u);
  session.tick(sim::ticks(10));
  EXPECT_GT(program_of(session)->steps().size(), known);
  EXPECT_EQ(session.cluster().nodes_view().nodes[2].rows->count("y"), 1u);
  EXPECT_TRUE(session.violations().empty());
  // The old branch is as it was, and both are kept.
  Session again = reopened(session);
  ASSERT_TRUE(again.open_branch(0));
  EXPECT_EQ(again.cluster().digest(), outcome.session->cluster().digest());
}

TEST(OwnRecording, AProgramThatDoesNotRepeatItselfIsToldSo) {
  auto outcome = run("nodes 1\ntick 10\n", odd_core("forgetful"));
  ASSERT_TRUE(outcome.session.has_value()) << outcome.message;
  Session& session = *outcome.session;
  ASSERT_TRUE(session.seek(session::AtTick{{5000}}));
  // What is new has to be asked of a process that has heard all that was before.
  ASSERT_TRUE(session.act(command("campaign n1")));
  std::string told;
  for (const sim::Fact& fact : session.facts()) {
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    if (note != nullptr && note->kind == kv::NoteKind::kNotRepeated) told = note->why;
  }
  EXPECT_NE(told.find("it did not repeat itself: call 5 (tick) was answered with"),
            std::string::npos)
      << told;
  EXPECT_EQ(session.cluster().nodes_view().nodes[0].state, sim::NodeState::kUp);
  // That is recorded, too.
  Session again = reopened(session);
  EXPECT_EQ(again.cluster().digest(), session.cluster().digest());
}

TEST(OwnRecording, HasTheSameVersionAsEveryOtherRecording) {
  const auto version = [](const session::RunOutcome& outcome) {
    return static_cast<int>(session::encode_recording(outcome.session->recording()).at(8));
  };
  EXPECT_EQ(version(session::run_scenario_text("tick 1\n", "test", {})), 4);
  EXPECT_EQ(version(run("nodes 1\ntick 1\n", python_core())), 4);
}

// Two bytes of a file may be a call, and take a hundred times as many.
TEST(OwnRecording, EmptyCallsAndLinesCountToo) {
  const auto read = [](std::string_view calls, std::uint64_t left) {
    recording::Answers answers;
    answers.set_command("true");
    answers.set_calls(files::deflated(calls));
    std::shared_ptr<Program> program;
    std::uint64_t bytes = session::kMaxAnswerBytes - left;
    return session::decode_answers(answers.SerializeAsString(), program, bytes).error().message;
  };
  using std::string_view_literals::operator""sv;
  constexpr std::string_view kTooMany = "answers that take more than 1 GiB";
  constexpr std::string_view kOfNoNode = "an answer of no node, or to no call";
  constexpr std::string_view kThreeCalls = "\x0a\0\x0a\0\x0a\0"sv;
  EXPECT_EQ(read(kThreeCalls, 3 * session::kBytesOfCall), kTooMany);
  EXPECT_EQ(read(kThreeCalls, 3 * session::kBytesOfCall + 6), kOfNoNode);
  constexpr std::string_view kTwoLines = "\x0a\x04\x2a\0\x2a\0"sv;
  EXPECT_EQ(read(kTwoLines, session::kBytesOfCall + 2 * session::kBytesOfLine), kTooMany);
  EXPECT_EQ(read(kTwoLines, session::kBytesOfCall + 2 * session::kBytesOfLine + 6), kOfNoNode);
}

}  // namespace
}  // namespace own
