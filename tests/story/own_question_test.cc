// Questions in a teacher's own words.
#include "app/teaching/story/document/own_question.h"

#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/story/document/close_up_steps.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

Document lesson_six() {
  const std::string path = in_source_tree("lessons/06-leader-in-the-minority.md");
  return {*files::read_file(path, lesson::kMaxLessonBytes), path};
}

OwnQuestion opened_question(Document& story, std::size_t step, std::size_t number = kNewQuestion) {
  OwnQuestion question(story, step, number);
  EXPECT_TRUE(question.follow(story));
  return question;
}

TEST(OwnQuestion, TheRunMustMakeExactlyOneOptionRight) {
  Document story = lesson_six();
  const std::string first = story.text();
  OwnQuestion question = opened_question(story, 2);
  EXPECT_TRUE(question.moment_words().ends_with("in step 4."));
  EXPECT_EQ(question.lack(), "Choose a condition for option 1.");
  question.choose(0, "leader n2");
  question.choose(1, "leader n2");
  EXPECT_EQ(question.lack(), "Two options have the same condition. Change one.");
  question.choose(1, "value n1 y = 5");
  EXPECT_EQ(question.lack(), "The run makes no option right. Change a condition.");
  question.choose(0, "leader n1");
  question.choose(1, "value n3 y = 5");
  EXPECT_EQ(question.lack(), "The run makes options 1 and 2 right. Change a condition.");
  EXPECT_EQ(question.write(story).error().message, question.lack());
  question.choose(0, kNoneOfTheOthers);
  EXPECT_EQ(question.lack(), "The question and each of its options need a text.");
  EXPECT_EQ(story.text(), first);
  question.words.question = kNastyText;
  question.words.options[1].comment = "holds: | mine";
  ASSERT_TRUE(question.write(story));
  ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;

  OwnQuestion again = opened_question(story, 2, 0);
  EXPECT_EQ(again.words.question, kNastyText);
  EXPECT_EQ(again.words.options[0].holds, kNoneOfTheOthers);
  EXPECT_EQ(again.words.options[1].text, "The store of n3 has y = 5");
  EXPECT_EQ(again.words.options[1].comment, "holds: | mine");
  EXPECT_TRUE(!again.is_right(0) && again.is_right(1));
  again.choose(1, "value n1 y = 5");
  again.words.options.emplace_back();
  again.choose(2, "no leader");
  ASSERT_TRUE(again.write(story));
  ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
  const Proposal written = story.question(2, 0);
  EXPECT_EQ(written.options[0].holds, "not (value n1 y = 5 or no leader)");
  EXPECT_TRUE(written.options[0].right && !written.options[1].right);
}

// Asks whether n1 leads after what follows the step.
void ask_after(Document& story, std::size_t step) {
  OwnQuestion question = opened_question(story, step);
  question.choose(0, "leader n1");
  question.choose(1, kNoneOfTheOthers);
  question.words.question = "Does n1 lead?";
  ASSERT_TRUE(question.write(story));
  ASSERT_NE(story.played(), nullptr);
}

bool has_answer_after_question(const Document& story) {
  const std::vector<Scene> scenes = outline_of(*story.played()).scenes;
  const auto asked = std::ranges::find(scenes, SceneKind::kQuestion, &Scene::kind);
  return asked != scenes.end() && (asked + 1)->kind == SceneKind::kAnswer;
}

TEST(OwnQuestion, NeitherACloseUpNorATaskComesBeforeItsAnswer) {
  const session::Session run = run_of(kLostWrite);
  std::size_t close_ups = 0, tasks = 0;
  for (std::size_t step = 0; step + 2 < drafted(run).steps(); ++step) {
    Document story = drafted(run);
    close_ups += close_look_of(*story.played(), step + 1) ? 1 : 0;
    ASSERT_NO_FATAL_FAILURE(ask_after(story, step));
    EXPECT_TRUE(has_answer_after_question(story)) << story.text();
    const std::vector<Task> offered = tasks_of(*story.played(), step + 1);
    if (offered.empty() || !story.make_task(step + 1, offered.front())) continue;
    ++tasks;
    EXPECT_TRUE(has_answer_after_question(story)) << story.text();
  }
  EXPECT_TRUE(close_ups > 0 && tasks > 0) << close_ups << " " << tasks;
}

TEST(OwnQuestion, TheTeachersSentenceStaysInTheTextAndOnItsSlide) {
  const session::Session run = run_of(kLostWrite);
  for (std::size_t step = 0; step + 1 < drafted(run).steps(); ++step) {
    const std::string old = drafted(run).text_of(step);
    for (const std::string& text :
         {std::string("Mine."), old + " Mine.", old + "\nMine.", "Mine.\n" + old}) {
      Document story = drafted(run);
      ASSERT_TRUE(story.set_text_of(step, text));
      ASSERT_NO_FATAL_FAILURE(ask_after(story, step));
      EXPECT_TRUE(story.text_of(step).contains("Mine.")) << text;
      std::string shown;
      for (const Scene& scene : outline_of(*story.played()).scenes) {
        for (const lesson::Text& paragraph : scene.text) shown += lesson::plain(paragraph);
      }
      EXPECT_TRUE(shown.contains("Mine.")) << text;
    }
  }
}

TEST(OwnQuestion, TheTeacherCanDecideWithoutConditions) {
  Document story = drafted(run_of(kLostWrite));
  const std::size_t last = story.steps() - 1;
  OwnQuestion question = opened_question(story, last);
  question.choose(0, "leader n1");
  question.by_run = false;
  question.words.question = "What holds: a | holds: b?";
  question.words.options[1] = {.text = "holds：up n1", .comment = "holds：up n1"};
  EXPECT_EQ(question.lack(), "Mark the right option.");
  question.words.options[1].right = true;
  ASSERT_TRUE(question.write(story));
  // No commands follow, and still another edit keeps it.
  ASSERT_TRUE(story.join_with_next(0));
  ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
  const auto asked = lesson::parts_of<lesson::Predict>(story.played()->lesson.steps);
  ASSERT_EQ(asked.size(), 1U);
  EXPECT_FALSE(is_checked_in_story(*asked.front()));

  OwnQuestion again = opened_question(story, last - 1, 0);
  EXPECT_FALSE(again.by_run);
  EXPECT_EQ(again.words.options[1].comment, "holds：up n1");
  EXPECT_TRUE(!again.is_right(0) && again.is_right(1));
  again.by_run = true;
  again.choose(0, "leader n3");
  again.choose(1, kNoneOfTheOthers);
  ASSERT_TRUE(again.write(story));
  ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
  EXPECT_TRUE(story.question(last - 1, 0).options[0].right);
}

TEST(OwnQuestion, ItCanFollowEveryStepReachesTheClassAndCanBeRemoved) {
  for (const bool shipped : {true, false}) {
    Document story =
        shipped ? lesson_six()
                : drafted(run_of(kLostWrite + std::string("crash n2\ntick 2\nrestart n2\n")));
    const std::string first = story.text();
    for (std::size_t step = 0; step < story.steps(); ++step) {
      SCOPED_TRACE(story.title_of(step));
      OwnQuestion question = opened_question(story, step);
      question.words.question = "Mine?";
      question.words.options = {{.text = "Yes"}, {.text = "No"}};
      question.choose(0, "leader n3");
      question.choose(1, kNoneOfTheOthers);
      ASSERT_TRUE(question.write(story));
      ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
      std::vector<SceneKind> kinds;
      std::size_t host = step;  // a close-up after the step takes the question
      for (const Scene& scene : outline_of(*story.played()).scenes) {
        if (scene.title != "Mine?") continue;
        kinds.push_back(scene.kind);
        host = scene.step;
        EXPECT_EQ(scene.options[0].right, question.is_right(0));
      }
      EXPECT_EQ(kinds, (std::vector{SceneKind::kQuestion, SceneKind::kAnswer}));
      const auto all = lesson::parts_of<lesson::Predict>(story.played()->lesson.steps[host]);
      ASSERT_TRUE(story.remove_question(host, all.size() - 1));
      ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
      // A question may also have taken a sentence from a drafted text.
      EXPECT_EQ(std::count(story.text().begin(), story.text().end(), '`'),
                std::count(first.begin(), first.end(), '`'));
      EXPECT_TRUE(!shipped || story.text() == first);
    }
  }
}

TEST(OwnQuestion, AShippedQuestionKeepsWhatTheTeacherLeavesAlone) {
  Document story = lesson_six();
  const std::string first = story.text();
  for (const std::size_t step : {0U, 1U, 4U})
    ASSERT_TRUE(opened_question(story, step, 0).write(story));
  ASSERT_EQ(story.text(), first);

  OwnQuestion election = opened_question(story, 0, 0);
  EXPECT_EQ(election.condition_words(2), "n3 is a leader. n3 is in term 2. n1 is a leader");
  election.choose(0, "no leader");
  ASSERT_TRUE(election.write(story));
  EXPECT_NE(
      story.text().find("one leader *per term*. A new term's leader needs a majority, and this "
                        "side has three of five. | holds: no leader\n"),
      std::string::npos);

  OwnQuestion clients = opened_question(story, 1, 0);
  clients.words.question = "Who hears?";
  ASSERT_TRUE(clients.write(story));
  EXPECT_NE(story.text().find("Q: Who hears?\nstored: 3 1 2 4\n"), std::string::npos);
  clients = opened_question(story, 1, 0);
  clients.words.options.pop_back();
  ASSERT_TRUE(clients.write(story));
  EXPECT_EQ(story.text().find("stored:"), std::string::npos);
  EXPECT_TRUE(story.problems().empty()) << story.problems().front().text;
}

TEST(OwnQuestion, RemovingTheLastQuestionLeavesNoCoverBehind) {
  Document story = lesson_six();
  ASSERT_TRUE(story.remove_question(4, 0));
  EXPECT_TRUE(story.problems().empty()) << story.problems().front().text;
}

TEST(OwnQuestion, ARemovedQuestionTakesItsNotesWithIt) {
  const Document plain = lesson_six();
  std::string text = plain.text();
  text.insert(text.find("```\n", text.rfind("```predict") + 3) + 4,
              "\n```raft notes answer\nWait.\n```\n");
  Document story(text, plain.file());
  ASSERT_TRUE(story.remove_question(4, 0));
  EXPECT_FALSE(story.text().contains("raft notes answer"));
}

TEST(OwnQuestion, AValueWithABarStaysInItsCondition) {
  Document story = drafted(run_of("campaign n1\ntick 8\nput x \"a | b\"\ntick 8\n"));
  OwnQuestion question = opened_question(story, story.steps() - 1);
  question.words.question = "What is x?";
  std::size_t option = 0;
  for (const Condition& one : question.conditions()) {
    if (one.holds.starts_with("value n1")) question.choose(option++, one.holds);
  }
  ASSERT_TRUE(question.write(story));
  ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
  EXPECT_EQ(story.question(story.steps() - 1, 0).options[0].holds, "value n1 x = \"a | b\"");
}

}  // namespace
}  // namespace story
