// Edits of a lesson's Markdown.
#include <random>

#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/document/step_form.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

// Returns the lines of `after` that lie between what both texts begin and end with.
std::vector<std::string_view> changed_lines(const std::string& before, const std::string& after) {
  std::vector<std::string_view> old = lesson::lines_of(before), now = lesson::lines_of(after);
  while (!old.empty() && !now.empty() && old.back() == now.back()) {
    old.pop_back();
    now.pop_back();
  }
  return {std::mismatch(old.begin(), old.end(), now.begin(), now.end()).second, now.end()};
}

TEST(Document, EveryShippedLessonOpensAndKeepsItsBytes) {
  const auto paths = lesson::lessons_in(in_source_tree("lessons"));
  ASSERT_GT(paths->size(), 40U);
  for (const std::string& path : *paths) {
    const std::string bytes = *files::read_file(path, lesson::kMaxLessonBytes);
    Document story(bytes, path);
    ASSERT_FALSE(story.has_errors()) << path << ": " << story.problems().front().text;
    ASSERT_EQ(story.steps(), story.played()->lesson.steps.size()) << path;
    for (std::size_t step = 0; step < story.steps(); ++step) {
      EXPECT_EQ(story.title_of(step), story.played()->lesson.steps[step].title) << path;
      EXPECT_TRUE(story.set_title_of(step, story.title_of(step)) &&
                  story.set_text_of(step, story.text_of(step)));
      ASSERT_EQ(story.text(), bytes) << path << ", step " << step + 1;
    }
    const Outline outline = outline_of(*story.played());
    const auto questions = lesson::parts_of<lesson::Predict>(story.played()->lesson.steps);
    // A step has a scene, or else one for each text of its wall that no question takes.
    std::size_t told = 2 * questions.size();
    for (std::size_t step = 0; step < story.steps(); ++step) {
      const StepForm form(story.source(), step);
      told += form.has_wall() ? 0 : 1;
      for (const TextField& field : form.fields)
        told += field.kind == FieldKind::kWall && (field.heading || !form.asks()) ? 1 : 0;
    }
    // A step with prose before and after its task has two scenes.
    const std::size_t tasks = lesson::parts_of<lesson::Goal>(story.played()->lesson.steps).size();
    EXPECT_GE(outline.scenes.size(), told) << path;
    EXPECT_LE(outline.scenes.size(), told + tasks) << path;
    EXPECT_TRUE(
        std::is_sorted(outline.scenes.begin(), outline.scenes.end(),
                       [](const Scene& a, const Scene& b) { return is_before(a.at, b.at); }))
        << path;
  }
}

TEST(Document, AnEditChangesOnlyItsOwnLines) {
  const std::string head =
      "\xEF\xBB\xBF---\r\ntitle: T\r\ngoal: G\r\nminutes: 1\r\n---\r\n## One\r\n\r\n";
  const std::string tail =
      "\r\n<!-- mine -->\r\n\r\n- a list\r\n\r\n```raft\r\ntick  3  # why\r\n```";
  Document story(head + "Some *bold*\r\nwords.\r\n\r\nOld." + tail, "f.md");
  ASSERT_EQ(story.text_of(0), "Some bold words.\nOld.");
  ASSERT_TRUE(story.set_text_of(0, "First.\nSome bold words.\nNew."));
  EXPECT_EQ(story.text(), head + "First.\r\n\r\nSome *bold*\r\nwords.\r\n\r\nNew." + tail);
  ASSERT_TRUE(story.undo() && story.set_text_of(0, "Old."));
  EXPECT_EQ(story.text(), head + "Old." + tail);
}

TEST(Document, ATeachersTextStaysText) {
  const session::Session run = run_of(kLostWrite);
  Document story = drafted(run);
  const std::string text = std::string(kNastyText) + "\n## no step\n```raft\n---\n- no item";
  Proposal question = story.proposals_after(8)->at(0);
  question.question = question.options[0].text = kNastyText;
  question.options[1].comment = "holds: leader n1";
  const std::string before = story.text();
  ASSERT_TRUE(story.set_title_of(1, kNastyText));
  EXPECT_EQ(changed_lines(before, story.text()).size(), 1U);
  ASSERT_TRUE(story.set_title(kNastyText) && story.set_text_of(1, text) && story.ask(8, question));
  StepForm form(story.source(), 3);
  form.fields.back().editor.type(text);
  ASSERT_TRUE(story.set_text(form.write()));
  ASSERT_EQ(faults_of(story, run), "");
  const lesson::Lesson& lesson = story.played()->lesson;
  EXPECT_EQ(lesson.steps.size(), 15U);
  EXPECT_EQ(lesson.title, kNastyText);
  EXPECT_EQ(lesson.steps[1].title, kNastyText);
  EXPECT_EQ(story.text_of(1), text);
  EXPECT_EQ(plain_of(StepForm(story.source(), 3).fields.back().editor.text()), text);
  const lesson::Predict& asked = *lesson::parts_of<lesson::Predict>(lesson.steps).front();
  EXPECT_EQ(lesson::plain(asked.question), kNastyText);
  EXPECT_EQ(lesson::plain(asked.choices[0].text), kNastyText);
  EXPECT_EQ(lesson::plain(asked.choices[1].comment), "holds: leader n1");
}

TEST(Document, AnEndThatMovesBeforeTheAnswerMarksTheQuestionsStep) {
  Document story = drafted(run_of(kLostWrite));
  const std::size_t answer = step_titled(story, "n1 steps down");
  ASSERT_TRUE(story.ask(answer - 1, story.proposals_after(answer - 1)->at(0)));
  ASSERT_TRUE(story.problems().empty());
  ASSERT_TRUE(story.played()->session.seek(
      session::AtEvent{story.played()->span_of(answer).from.events + 1}));
  ASSERT_TRUE(story.move_end(answer, story.played()->session.position()));
  ASSERT_TRUE(story.has_errors());
  EXPECT_EQ(story.problems().front().step, answer - 1);
  EXPECT_NE(story.title_of(answer), "n1 steps down") << "a drafted title follows its step";
}

TEST(Document, AWayIntoStepThatTheRunLacksMarksItsStep) {
  const std::string text = drafted(run_of(kLostWrite)).text();
  const auto with_stop = [&](const std::string& stop) {
    return Document(text + "\n```raft step\nstop: " + stop + "\nLook.\n```\n", "f.md");
  };
  EXPECT_FALSE(with_stop("commit").has_errors());
  const Document story = with_stop("snapshot");
  ASSERT_TRUE(story.has_errors());
  EXPECT_EQ(story.problems().back().step, story.steps() - 1);
  EXPECT_TRUE(story.problems().back().text.ends_with("never hits the stop snapshot"));
}

TEST(Document, ALessonWithErrorsOpensAndLosesNothing) {
  const std::string broken =
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\nText.\n\n## Two\n\n```raft\nfly "
      "n1\n```\n";
  Document story(broken, "f.md");
  ASSERT_EQ(story.steps(), 2U);
  EXPECT_EQ(story.problems().at(0).step, 1U);
  EXPECT_FALSE(story.trim_lulls());
  ASSERT_TRUE(story.set_text_of(0, "Other."));
  EXPECT_EQ(changed_lines(broken, story.text()), std::vector<std::string_view>{"Other."});
}

TEST(Document, RecordingAgainKeepsTheEarlierSteps) {
  Document story = drafted(run_of(kLostWrite));
  ASSERT_TRUE(story.set_title_of(1, "Mine"));
  Result<session::Session> again = session::Session::replay(
      story.played()->session.recording(), session::AtPosition{story.played()->span_of(2).from});
  ASSERT_TRUE(again && again->act(sim::Crash{{2}}));
  again->tick(sim::ticks(2));
  ASSERT_TRUE(story.record_again(2, again->recording()));
  EXPECT_EQ(faults_of(story, *again), "");
  EXPECT_EQ(titles_of(story), (std::vector<std::string>{"n1 leads term 1", "Mine", "n2 crashes",
                                                        "n1 leads, and n2 is down"}));
}

TEST(Document, RandomEditsKeepTheRunAndCanBeUndone) {
  const session::Session run = run_of(kLostWrite);
  std::size_t done = 0;
  for (std::uint64_t seed = 1; seed <= seeds_wanted(6); ++seed) {
    std::mt19937_64 random(seed);
    Document story = drafted(run);
    const std::string first = story.text();
    for (int edit = 0; edit < 14; ++edit) {
      const auto somewhere = [&] {
        session::Session& session = story.played()->session;
        EXPECT_TRUE(session.seek(session::AtEvent{random() % run.position().events}));
        return session.position();
      };
      const auto step = static_cast<std::size_t>(random() % story.steps());
      const sim::Position at = somewhere(), other = somewhere();
      const std::vector<Task> tasks = tasks_of(*story.played(), step);
      const std::vector<Span> trims = story.played()->trimmed;
      const std::vector<std::function<Status()>> edits = {
          [&] { return story.split(at); },
          [&] { return story.join_with_next(step); },
          [&] { return story.move_end(step, at); },
          [&] {
            return story.trim({at, other});
          },
          [&] { return story.trim_lulls(); },
          [&] { return story.add_close_up(step, at, {.node = {1 + step % 5}}); },
          [&] { return story.add_close_up(step, at, {.message = 1 + at.events / 2}); },
          [&] { return trims.empty() ? ok() : story.untrim(trims.front()); },
          [&] { return step + 1 == story.steps() ? ok() : story.remove(step); },
          [&] { return tasks.empty() ? ok() : story.make_task(step, tasks.back()); }};
      const auto which = static_cast<std::size_t>(random() % edits.size());
      const std::string before = story.text();
      if (!edits[which]()) {
        ASSERT_EQ(story.text(), before);
      }
      done += story.text() != before ? 1 : 0;
      ASSERT_EQ(faults_of(story, run), "") << "seed " << seed << ", edit " << which << "\n"
                                           << before;
    }
    while (story.can_undo()) ASSERT_TRUE(story.undo());
    EXPECT_EQ(story.text(), first);
  }
  EXPECT_GE(done, 3 * seeds_wanted(6));
}

}  // namespace
}  // namespace story
