// What breaks on bare cores alone is written as an interaction file, and that file breaks the same.
#include "app/checking/explore/interaction.h"

#include <gtest/gtest.h>

#include "app/checking/explore/schedule.h"
#include "app/checking/interact/file.h"
#include "app/checking/interact/run.h"

namespace explore {
namespace {

Question with_a_read(raft::Mistake mistake) {
  Question question;
  question.bounds.campaigns = 2;
  question.bounds.entries = 1;
  question.bounds.reads = 1;
  question.bounds.mistakes.set(mistake, true);
  return question;
}

// Plays the commands alone: no output can be copied.
std::string played(const std::string& text) {
  const interact::File file = *interact::parse_file(text);
  std::string commands;
  for (const interact::Directive& directive : file.directives) {
    commands += directive.head + "----\n\n";
  }
  std::string out;
  EXPECT_TRUE(interact::run(commands, [&out](std::string_view part) { out += part; }));
  return out;
}

// The core applies an entry before it is on its disk; a server's disk keeps the order all the same.
TEST(Interaction, BreaksWhatWholeNodesDoNot) {
  const Question question = with_a_read(raft::Mistake::kStableWithoutTerm);
  const Outcome outcome = *search(question, {});
  ASSERT_EQ(outcome.end, End::kBroken);
  EXPECT_EQ(outcome.broken, check::Property::kDurableBeforeAck);
  const Played whole = play(question, outcome.schedule);
  EXPECT_EQ(whole.broken, std::nullopt);
  EXPECT_EQ(whole.problem, "");

  const Interaction interaction = interaction_of(question, outcome);
  EXPECT_EQ(interaction.problem, "");
  const std::string violated = "\nviolated: durable-before-ack: n1 applies entry 1 (term 2) before";
  EXPECT_NE(played(interaction.text).find(violated), std::string::npos) << interaction.text;

  // With the right rule the same commands break nothing.
  std::string right = interaction.text;
  const std::string mistakes = " mistakes=(stable-without-term)";
  const std::size_t at = right.find(mistakes);
  ASSERT_NE(at, std::string::npos);
  right.erase(at, mistakes.size());
  EXPECT_TRUE(played(right).ends_with("check-safety\n----\nok\n")) << played(right);
}

// Schedules that whole nodes play, too: the cores of interaction files do the same at each step.
TEST(Interaction, CoresDoWhatThoseOfTheSearchDo) {
  using raft::Mistake;
  for (const Mistake mistake : {Mistake::kVoteWithoutLogCheck, Mistake::kAskBeforeSync,
                                Mistake::kApplyOnAppend, Mistake::kStaleVoteCounts}) {
    Question question;
    question.bounds.entries = mistake == Mistake::kAskBeforeSync ? 1 : 2;
    question.bounds.mistakes.set(mistake, true);
    const Outcome outcome = *search(question, {});
    ASSERT_EQ(outcome.end, End::kBroken);
    EXPECT_EQ(interaction_of(question, outcome).problem, "") << raft::mistake_name(mistake);
  }
}

TEST(Interaction, SaysWhyThereIsNone) {
  const Question question = with_a_read(raft::Mistake::kVoteTwice);
  Outcome outcome;
  outcome.end = End::kBroken;
  outcome.broken = check::Property::kMembership;
  outcome.schedule = {{MoveKind::kCampaign, {1}, {}, {}}};
  EXPECT_EQ(interaction_of(question, outcome).problem, "check-safety does not look at membership");
  raft::Message never;
  never.type = raft::MessageType::kVote;
  never.from = {2};
  never.to = {3};
  outcome.schedule = {{MoveKind::kDeliver, {3}, {}, never}};
  EXPECT_EQ(interaction_of(question, outcome).problem,
            "the cores of interaction files did not send 2->3 MsgVote Term:0 Log:0/0");
}

}  // namespace
}  // namespace explore
