// From a run to the draft of a lesson, and its outline.
#include "app/presenting/pace.h"
#include "app/teaching/lesson/walkthrough.h"
#include "app/teaching/story/played/moment.h"
#include "app/teaching/story/points/finding.h"
#include "tests/story/runs.h"

namespace story {
namespace {

TEST(Draft, TellsALostWriteInStepsThatShowItsDecisions) {
  const session::Session run = run_of(kLostWrite);
  Document story = drafted(run);
  ASSERT_EQ(faults_of(story, run), "");
  EXPECT_EQ(story.title(), "Raft: a leader that is cut off");
  EXPECT_EQ(story.played()->lesson.goal, "What happens when the network cuts off the leader?");
  EXPECT_EQ(
      titles_of(story),
      (std::vector<std::string>{
          "n1 leads term 1", "A client hears that x was set to 1",
          "The network is cut into parts: n1 n2 | n3 n4 n5", "n1 appends entry 3 (x=2)",
          "n3 asks for votes in term 2", "n4 and n5 grant n3 their votes",
          "Inside a vote request from n3 to n4",
          "Two nodes may lead at once, but never in the same term", "The network heals",
          "n1 steps down", "n1 removes its entries from 3 on", "Inside an append from n3 to n1",
          "A client's request to set x to 2 is refused", "n1 and n2 remove their entries from 3 on",
          "n3 leads, and all five stores agree"}));
  EXPECT_EQ(story.text_of(3),
            "An entry is not safe until it is committed. n1 still leads term 1, but cannot commit. "
            "Before that: A client sends “put x=2” to n1.");
  EXPECT_TRUE(story.focus_of(3).starts_with("show decision "));
  EXPECT_FALSE(story.played()->trimmed.empty());
}

TEST(Draft, ACaptionStaysBeforeItsCommand) {
  const session::Session run = run_of(
      "campaign n1\nuntil leader n1\nbookmark \"a leader\"\ntick 5\nsay \"Now cut it off\"\n"
      "partition {n1} {n2 n3 n4 n5}\ntick 2\nheal\ntick 5\n");
  Document story = drafted(run);
  ASSERT_EQ(faults_of(story, run), "");
  EXPECT_EQ(story.title_of(0), "A leader");
  EXPECT_TRUE(story.text_of(0).starts_with("n1 leads term 1."));
  EXPECT_EQ(story.title_of(1), "Now cut it off");
  EXPECT_EQ(story.title_of(2), "The network is cut into parts: n1 | n2 n3 n4 n5");
  Played& played = *story.played();
  EXPECT_TRUE(moment_at(played.session, played.span_of(1).to)->view.partition.empty());
  EXPECT_EQ(moment_at(played.session, played.span_of(2).to)->view.partition.size(), 2U);
}

TEST(Draft, ItsMinutesFollowItsWords) {
  const Document story = drafted(run_of(kLostWrite));
  std::size_t words = 0;
  for (std::size_t step = 0; step < story.steps(); ++step) {
    const std::string read = story.title_of(step) + " " + story.text_of(step) + " ";
    words += static_cast<std::size_t>(std::count(read.begin(), read.end(), ' '));
  }
  EXPECT_EQ(story.played()->lesson.minutes, (words / 3 + 10 * story.steps() + 59) / 60);
}

TEST(Draft, AQuestionTakesTheHintOutOfItsStep) {
  Document story =
      drafted(run_of("campaign n1\ntick 8\npartition {n1 n2}\ntick 3\nget x via n1\ntick 4\n"));
  ASSERT_TRUE(story.text_of(1).starts_with("n1 still leads term 1, but cannot commit."));
  ASSERT_TRUE(story.ask(1, story.proposals_after(1)->at(0))) << story.text();
  EXPECT_EQ(story.text_of(1), "");
  EXPECT_TRUE(story.problems().empty());
}

TEST(Draft, AsksWhatTheRunDecidesAndHidesTheForecast) {
  const session::Session run = run_of(kLostWrite);
  Document story = drafted(run, 1);
  ASSERT_EQ(faults_of(story, run), "");
  const Outline outline = outline_of(*story.played());
  ASSERT_EQ(outline.scenes.size(), story.steps() + 2);
  const auto question = std::ranges::find(outline.scenes, SceneKind::kQuestion, &Scene::kind);
  EXPECT_EQ(question->title, "n1 and n3 can talk again. What does n1 do?");
  EXPECT_TRUE(question->covers.hides(lesson::Coverable::kForecast));
  EXPECT_EQ(question[1].kind, SceneKind::kAnswer);
  EXPECT_EQ(std::ranges::find(question[1].options, true, &Option::right)->text, "It steps down");
  EXPECT_EQ(question[1].focus.source, question[2].focus.source);
  // In the window, too, no earlier step marks the entry that will be lost.
  const FoundPoints found = *find_points(run.recording(), run.position());
  const Point loss = *std::ranges::find(found.all, PointKind::kLostWrite, &Point::kind);
  story = Document(*draft(run.recording(), {.points = {loss}}), "f.md");
  const lesson::Lesson& lesson = story.played()->lesson;
  EXPECT_TRUE(lesson::covers_at(lesson, 1, 0).hides(lesson::Coverable::kForecast));
  EXPECT_FALSE(lesson::covers_at(lesson, story.steps() - 1, 1).any());
}

TEST(Draft, TellsCommandsInWordsAndWhatTheClusterWaitsFor) {
  Document story =
      drafted(run_of("campaign n1\ntick 9\ndisk n2 full\nclock n3 1/2\ncrash n1\ntick "
                     "9\ncrash n2\ncrash n3\ntick 1"));
  ASSERT_EQ(titles_of(story),
            (std::vector<std::string>{"n1 leads term 1", "n1 crashes", "n2 and n3 crash"}));
  EXPECT_TRUE(
      story.text_of(1).ends_with("Before that: The disk of n2 is full from now on. The clock of n3 "
                                 "runs at 50 % of normal speed."));
  EXPECT_EQ(story.text_of(2), "Nothing can commit: 3 of 5 are down.");
}

TEST(Draft, WritesThatAreBesideThePointShareAStep) {
  const Document story =
      drafted(run_of("campaign n1\ntick 9\nput x 1\ntick 1\nput x 2\ntick 5\ncrash n1\ntick 40"));
  EXPECT_EQ(text_under(story, "A client hears that x was set to 2"),
            "Before that: A client sends “put x=1”. A client sends “put x=2”.");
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
  EXPECT_EQ(story.title_of(1).substr(1), (kNastyText + std::string("!")).substr(1));
  EXPECT_TRUE(story.text_of(1).ends_with("\n1. not a list\n# not a heading\n```raft"));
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
