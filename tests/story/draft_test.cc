// From a run to the draft of a lesson, and its outline.
#include "app/explaining/explain/pace.h"
#include "app/teaching/lesson/walkthrough.h"
#include "app/teaching/story/moment.h"
#include "tests/story/runs.h"

namespace story {
namespace {

TEST(Draft, TellsALostWriteInStepsThatEndWithTheirEffect) {
  const session::Session run = run_of(kLostWrite);
  Document story = drafted(run);
  ASSERT_EQ(faults_of(story, run), "");
  EXPECT_EQ(titles_of(story), (std::vector<std::string>{"n1 wins term 1", "“put x=1” succeeds",
                                                        "The network is cut", "“put x=2” waits",
                                                        "Two leaders", "The cluster loses “x=2”"}));
  EXPECT_EQ(story.text_of(3),
            "The client c1 has sent “put x=2”, and still waits for the answer. “x=2” is on 2 of 5 "
            "disks, and is not committed. It needs 3.");
  EXPECT_FALSE(story.played()->trimmed.empty());
}

TEST(Draft, ACaptionBeforeACommandGoesWithItsEffect) {
  const session::Session run = run_of(
      "campaign n1\nuntil leader n1\nbookmark \"a leader\"\ntick 5\nsay \"The leader is cut off\"\n"
      "partition {n1} {n2 n3 n4 n5}\ntick 2\nheal\ntick 5\n");
  Document story = drafted(run);
  ASSERT_EQ(faults_of(story, run), "");
  ASSERT_EQ(story.steps(), 3U);
  EXPECT_EQ(story.title_of(0), "A leader");
  EXPECT_EQ(story.text_of(1), "The leader is cut off");
  Played& played = *story.played();
  EXPECT_EQ(moment_at(played.session, played.span_of(1).to)->view.partition.size(), 2U);
}

TEST(Draft, AsksWhatTheRunDecidesAndHidesTheForecast) {
  const session::Session run = run_of(kLostWrite);
  Document story = drafted(run, 3);
  ASSERT_EQ(faults_of(story, run), "");
  const Outline outline = outline_of(*story.played());
  ASSERT_EQ(outline.scenes.size(), story.steps() + 6);
  const Scene& question = outline.scenes[outline.scenes.size() - 3];
  EXPECT_EQ(question.title, "The network heals. What happens to “x=2” in the next step?");
  EXPECT_TRUE(question.covers.hides(lesson::Coverable::kForecast));
  const Scene& answer = outline.scenes[outline.scenes.size() - 2];
  EXPECT_EQ(answer.kind, SceneKind::kAnswer);
  EXPECT_TRUE(answer.options[1].right);
  EXPECT_EQ(outline.scenes.back().kind, SceneKind::kStep);
  // In the window, too, no earlier step marks the entry that will be lost.
  const lesson::Lesson& lesson = story.played()->lesson;
  EXPECT_TRUE(lesson::covers_at(lesson, 1, 0).hides(lesson::Coverable::kForecast));
  EXPECT_FALSE(lesson::covers_at(lesson, story.steps() - 1, 1).any());
}

TEST(Draft, TellsCommandsInWordsAndWhatTheClusterWaitsFor) {
  Document story =
      drafted(run_of("campaign n1\ntick 9\ndisk n2 full\nclock n3 1/2\ncrash n1\ntick "
                     "9\ncrash n2\ncrash n3\ntick 1"));
  ASSERT_EQ(story.steps(), 3U) << story.text();
  EXPECT_EQ(story.text_of(1),
            "The disk of n2 is full from now on. The clock of n3 runs at 50 % of normal speed. The "
            "leader n1 crashes. Nothing can commit until a node wins an election.");
  EXPECT_EQ(story.text_of(2),
            "n2 crashes. n3 crashes. An election needs 3 votes, and only 2 of 5 nodes can vote.");
}

TEST(Draft, CountsNoRequestTwice) {
  const Document story = drafted(run_of("campaign n1\ntick 9\nput x 1\ntick 1\nput x 2\ntick 5"));
  EXPECT_EQ(story.text_of(1),
            "c1's request “put x=1” succeeds. c2's request “put x=2” succeeds. All running nodes "
            "have committed up to index 3.");
}

TEST(Trims, TakeNoTimeWhenALessonPlays) {
  Document story = drafted(run_of("campaign n1\ntick 300\ncrash n2\ntick 2"));
  const Span trim = story.played()->trimmed.at(0);
  lesson::Walkthrough walk(story.played()->lesson);
  session::Session run = *lesson::boot(walk.lesson());
  ASSERT_TRUE(walk.begin(run) && walk.next(run));
  explain::Pace pace(run.facts(), {}, run.position());
  const auto frames_inside = [&] {
    int inside = 0;
    for (int i = 0; i <= 1000; ++i) {
      const sim::Instant at = pace.at(pace.seconds() * i / 1000).at;
      inside += trim.from.at < at && at < trim.to.at ? 1 : 0;
    }
    return inside;
  };
  EXPECT_GT(frames_inside(), 0);
  for (const auto& [from, to] : walk.trims()) pace.skip(from, to);
  EXPECT_EQ(frames_inside(), 0);
  EXPECT_EQ(pace.at(pace.seconds()), run.position());
}

TEST(Draft, KeepsOddRunsAndOddWords) {
  for (const char* scenario :
       {"", "tick 3", "nodes 1\ntick 30\nput a 1\ntick 3",
        "bookmark \"first\"\nset pre-vote on\ntick 30",
        "boot n1 log=1,2\nboot n2 log=1\nboot n3 log=1\ntick 40",
        "mistake vote-twice on\nexpect violation election-safety\ncampaign n1\ncampaign n2\ntick 9",
        "tick 30\nchange add n6\ntick 9\nput x \"a `b` # c | d\"\ncrash n1\nrestart n1\ntick 9"}) {
    const session::Session run = run_of(scenario);
    Document story = drafted(run, 3);
    EXPECT_EQ(faults_of(story, run), "") << scenario;
  }
  session::Session run = run_of("tick 30");
  run.bookmark(kNastyText + std::string("!"));
  run.note("1. not a list\n# not a heading\n```raft");
  run.set_about(kNastyText, "");
  Document story = drafted(run);
  ASSERT_EQ(faults_of(story, run), "");
  EXPECT_EQ(story.title(), kNastyText);
  EXPECT_EQ(story.title_of(0).substr(1), (kNastyText + std::string("!")).substr(1));
  EXPECT_EQ(story.text_of(0), "1. not a list\n# not a heading\n```raft");
}

TEST(Marks, ChangeWithoutABranchAndCanBeUndone) {
  session::Session run = run_of("tick 5\nbookmark \"one\"\ntick 20\ncrash n1\nsay \"two\"\ntick 5");
  const std::vector<session::Mark> before = run.all_marks();
  const auto digest = run.cluster().digest();
  ASSERT_TRUE(run.seek(session::AtTick{{9000}}));
  const session::Mark moved{session::MarkKind::kBookmark, run.position(), "moved"};
  ASSERT_TRUE(run.change_mark(before[0], moved));
  ASSERT_TRUE(run.change_mark(before[1], std::nullopt));
  EXPECT_EQ(run.change_mark(before[1], std::nullopt).error().code, Code::kNotFound);
  EXPECT_EQ(run.all_marks(), std::vector{moved});
  EXPECT_EQ(run.branches(), 1U);
  const Result<session::Session> again = session::Session::replay(run.recording());
  ASSERT_TRUE(again) << again.error().message;
  EXPECT_EQ(again->cluster().digest(), digest);
  EXPECT_EQ(again->all_marks(), std::vector{moved});
  ASSERT_TRUE(run.undo() && run.undo());
  EXPECT_EQ(run.all_marks(), before);
  ASSERT_TRUE(run.redo() && run.redo());
  EXPECT_EQ(run.all_marks(), std::vector{moved});
  EXPECT_EQ(run.branches(), 1U);
}

}  // namespace
}  // namespace story
