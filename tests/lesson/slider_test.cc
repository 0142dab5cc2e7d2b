// Sliders: what is read, what is refused and where, and that their results are those of the
// cluster.
#include "app/teaching/lesson/slider.h"

#include <gtest/gtest.h>

#include "app/simulation/session/run_scenario.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/slider_work.h"
#include "tests/source_tree.h"

namespace lesson {
namespace {

// A lesson of one step, whose first line of the block is line 8.
std::string lesson_with(const std::string& body) {
  return "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## Step\n```slider\n" + body + "```\n";
}

const std::string kSlider =
    "With **timers** of {timer} ticks {split} of {runs}\n"
    "elections split, after {wait} ticks.\n"
    "\n"
    "value timer 2 5..20 step 5 at 10\n"
    "runs 12\n"
    "count split term n1 > 1\n"
    "average wait ticks\n"
    "expect split at 2 > split at 20\n"
    "expect wait at 20 >= 20\n"
    "\n"
    "nodes 3\n"
    "set election-tick {timer}\n"
    "link *->* delay=1..2\n"
    "until leader any within 300\n"
    "tick 3\n";

std::string replaced(std::string text, const std::string& piece, const std::string& other) {
  const std::size_t at = text.find(piece);
  EXPECT_NE(at, std::string::npos) << piece;
  if (at != std::string::npos) text.replace(at, piece.size(), other);
  return text;
}

std::string slider_error(const std::string& body) {
  const Parsed parsed = parse_lesson(lesson_with(body), "f.md");
  return parsed.errors.empty() ? "" : parsed.errors.front();
}

Slider slider_of(const std::string& body) {
  const Parsed parsed = parse_lesson(lesson_with(body), "f.md");
  if (!parsed.lesson) {
    ADD_FAILURE() << parsed.errors.front();
    return {};
  }
  return std::get<Slider>(parsed.lesson->steps[0].parts[0]);
}

TEST(Slider, IsReadWithAllItsParts) {
  const Slider slider = slider_of(kSlider);
  EXPECT_EQ(slider.name, "timer");
  std::vector<std::uint64_t> values;
  for (const sim::Duration value : slider.values) values.push_back(value.millis);
  EXPECT_EQ(values, (std::vector<std::uint64_t>{2000, 5000, 10000, 15000, 20000}));
  EXPECT_EQ(slider.at, 2u);
  EXPECT_EQ(slider.runs, 12u);
  ASSERT_EQ(slider.measures.size(), 2u);
  EXPECT_TRUE(slider.measures[0].counts);
  EXPECT_FALSE(slider.measures[1].counts);
  EXPECT_EQ(slider.claims.size(), 2u);
  std::string sentence;
  for (const SentencePart& part : slider.sentence) {
    sentence += part.kind == SentencePart::Kind::kValue    ? "VALUE"
                : part.kind == SentencePart::Kind::kResult ? "RESULT" + std::to_string(part.measure)
                                                           : part.span.text;
  }
  EXPECT_EQ(sentence,
            "With timers of VALUE ticks RESULT0 of 12 elections split, after RESULT1 ticks.");
}

TEST(Slider, ErrorsSayWhereAndWhatToWrite) {
  const std::vector<std::array<std::string, 3>> cases = {
      {"value timer 2 5..20 step 5 at 10\n", "", "f.md:7: a slider begins with its sentence"},
      {"value timer", "valeu timer",
       "f.md:11:1: expected value, count, average, runs or a command; did you mean value?"},
      {"2 5..20 step 5 at 10", "", "f.md:11:12: expected two values or more"},
      {"5..20 step 5 at 10", "1 at 2", "f.md:11:15: the values ascend"},
      {"5..20 step 5 at 10", "5..90 at 10", "f.md:11:15: a slider has at most 40 values"},
      {"5..20 step 5 at 10", "5..20 step 0", "f.md:11:15: the step is above 0"},
      {"at 10", "at 11", "f.md:11:31: 11 is not one of the values"},
      {"value timer", "value n3", "f.md:11:7: a name has letters, digits and -"},
      {"count split", "count timer", "f.md:13:7: the name timer is taken"},
      {"runs 12", "runs 0", "f.md:12:6: expected how many runs each value gets, 1 to 1000"},
      {"runs 12", "runs 1000", "f.md:10: all runs together may take more than 1000000 ticks"},
      {"term n1 > 1", "trem n1 > 1", "f.md:13:13: expected a predicate"},
      {"term n1 > 1", "no violations", "f.md:13:13: expected a predicate"},
      {"average wait ticks", "average wait tocks", "f.md:14:14: expected ticks, answers, or a"},
      {"{wait} ticks", "{weight} ticks", "f.md:8: nothing is called {weight} here; there is"},
      {"after {wait} ticks", "soon", "f.md:8: the sentence has no place for wait; write {wait}"},
      {"split at 2 >", "split at 3 >", "f.md:15:17: 3 is not one of the values"},
      {"split at 2 >", "spilt at 2 >", "f.md:15:8: expected a result and its value, such as"},
      {"> split at 20", "more split at 20", "f.md:15:"},
      {"set election-tick {timer}", "set election-tick {time}",
       "f.md:19:19: the value is called {timer}, found {time}"},
      {"tick 3\n", "trick 3\n",
       "f.md:22:1: expected value, count, average, runs or a command; did you mean tick?"},
      {"nodes 3", "seed 3", "f.md:18:1: the runs of a slider have the seeds from 1 on"},
      {"tick 3\n", "say \"x\"\n", "f.md:22:1: the runs of a slider are not shown"},
  };
  for (const auto& [piece, other, error] : cases) {
    EXPECT_EQ(slider_error(replaced(kSlider, piece, other)).substr(0, error.size()), error)
        << slider_error(replaced(kSlider, piece, other));
  }
  EXPECT_EQ(slider_error(replaced(kSlider, "split term n1 > 1", "split(term n1 > 1)")), "");
  // Behind the value, whose place is longer than what stands there; and for some values alone.
  EXPECT_EQ(slider_error(replaced(kSlider, "tick 3\n", "tick {timer} more\n")).substr(0, 13),
            "f.md:22:14: e");
  const std::string late = slider_error(replaced(kSlider, "nodes 3\n", "nodes {timer}\n"));
  EXPECT_EQ(late.substr(0, 12), "f.md:18:7: e") << late;
  EXPECT_NE(late.find("this happens when timer is 10"), std::string::npos) << late;
}

// What a session makes of the same lines with the same seeds.
TEST(Slider, ResultsAreThoseOfTheCluster) {
  const Slider slider = slider_of(kSlider);
  const auto curve = play_all(slider);
  ASSERT_TRUE(curve) << curve.error().message;
  for (std::size_t i = 0; i < slider.values.size(); ++i) {
    std::uint64_t split = 0, wait = 0;
    for (std::uint64_t seed = 1; seed <= slider.runs; ++seed) {
      session::RunOptions options;
      options.seed = seed;
      const std::string text = "nodes 3\nset election-tick " + sim::short_text(slider.values[i]) +
                               "\nlink *->* delay=1..2\nuntil leader any within 300\n";
      session::RunOutcome run = session::run_scenario_text(text, "s", options);
      ASSERT_TRUE(run.session) << run.message;
      wait += run.session->position().at.millis;
      run.session->tick(sim::ticks(3));
      split += run.session->view().node({1})->term.value > 1 ? 1 : 0;
    }
    EXPECT_EQ((*(*curve)[i])[0], split * 1000) << sim::short_text(slider.values[i]);
    EXPECT_EQ((*(*curve)[i])[1], (wait + slider.runs / 2) / slider.runs);
  }
}

TEST(Slider, ARunEndsWhereItWaitsInVain) {
  const Slider slider = slider_of(
      "{nodes} {borne}\n\nvalue nodes 2..5\naverage borne answers\n\nnodes {nodes}\ntimer n1 1\n"
      "until leader n1 within 30\n"
      "crash n2\nput x 1\nuntil result r1 = ok within 30\n"
      "crash n3\nput x 2\nuntil result r2 = ok within 30\n"
      "crash n4\nput x 3\nuntil result r3 = ok within 30\n");
  const auto curve = play_all(slider);
  ASSERT_TRUE(curve) << curve.error().message;
  std::string borne;
  for (const auto& totals : *curve) borne += result_text((*totals)[0]) + " ";
  EXPECT_EQ(borne, "0 1 1 2 ");
}

TEST(Slider, WhatCannotBeDoneIsTold) {
  const Slider slider = slider_of(
      "{nodes} {up}\n\nvalue nodes 2 3\ncount up up n1\nruns 2\n\nnodes {nodes}\ntick\ncrash n3\n");
  EXPECT_TRUE(play_value(slider, 1));
  const auto played = play_value(slider, 0);
  ASSERT_FALSE(played);
  EXPECT_EQ(played.error().message.substr(0, 11), "f.md:16:1: ") << played.error().message;
  EXPECT_NE(played.error().message.find("(nodes 2, seed 1)"), std::string::npos);
}

TEST(Slider, TheCheckTestsWhatIsSaid) {
  const auto checked = [](const std::string& body) {
    return check_run(*parse_lesson(lesson_with(body), "f.md").lesson);
  };
  const Checked right = checked(kSlider);
  EXPECT_TRUE(right.errors.empty()) << right.errors.front();
  const Checked wrong = checked(replaced(kSlider, "split at 2 > split", "split at 2 < split"));
  ASSERT_EQ(wrong.errors.size(), 1u);
  EXPECT_EQ(wrong.errors[0].substr(0, 47), "f.md:15:8: the runs do not bear out 'expect spl");
  std::string silent = replaced(kSlider, "expect split at 2 > split at 20\n", "");
  silent = replaced(silent, "expect wait at 20 >= 20\n", "");
  EXPECT_NE(checked(silent).notes.at(0).find("such as expect split at 2 > split at 20"),
            std::string::npos);
}

TEST(Slider, TheManualsExampleIsTrue) {
  const auto manual = files::read_file(in_source_tree("docs/lessons.md"), 1 << 20);
  ASSERT_TRUE(manual);
  const std::string fence = "```slider\n";
  const std::size_t begin = manual->find(fence) + fence.size();
  const std::string example = manual->substr(begin, manual->find("```", begin) - begin);
  const Parsed parsed = parse_lesson(lesson_with(example), "f.md");
  ASSERT_TRUE(parsed.lesson) << parsed.errors.front();
  EXPECT_EQ(check_run(*parsed.lesson).errors, std::vector<std::string>{});
}

TEST(Slider, ATranslationHasTheSameRules) {
  const auto compared = [](const std::string& a, const std::string& b) {
    const auto found = differences(*parse_lesson(lesson_with(a), "f.md").lesson,
                                   *parse_lesson(lesson_with(b), "zh/f.md").lesson);
    return found.empty() ? "" : found.front();
  };
  const std::string chinese =
      replaced(kSlider, "With **timers** of {timer} ticks {split} of {runs}\n",
               "{runs} 次中 {split} 次，{timer}。");
  EXPECT_EQ(compared(kSlider, chinese), "");
  EXPECT_EQ(compared(kSlider, replaced(chinese, "runs 12", "runs 13")),
            "zh/f.md:11: the block `slider` differs: 'runs 13', where f.md:12 has 'runs 12'");
}

TEST(Slider, AProcessBesideComesToTheSame) {
  // Rules of its own: what is known of others is not played again.
  const Slider slider = slider_of(replaced(kSlider, "runs 12", "runs 11"));
  SliderWork work(slider);
  while (!work.done()) {
    work.follow(3);
    // The one that is looked at comes first.
    if (work.known() == 1) {
      EXPECT_TRUE(work.curve()[3].has_value());
    }
  }
  EXPECT_EQ(work.error(), "");
  for (std::size_t i = 0; i < slider.values.size(); ++i) {
    const auto here = play_value(slider, i);
    ASSERT_TRUE(here) << here.error().message;
    EXPECT_EQ(work.curve()[i], *here);
  }
  EXPECT_TRUE(SliderWork(slider).done()) << "it is known by now";
}

// Where the window stands still meanwhile.
TEST(Slider, AFewRunsAtATimeComeToTheSame) {
  const Slider slider = slider_of(replaced(kSlider, "runs 12", "runs 10"));
  SliderWork work(slider, 4);
  while (!work.done()) work.follow(0);
  EXPECT_EQ(work.error(), "");
  for (std::size_t i = 0; i < slider.values.size(); ++i) {
    EXPECT_EQ(work.curve()[i], *play_value(slider, i));
  }
}

TEST(Slider, APictureDoesNotWait) {
  SliderWork work(slider_of(replaced(kSlider, "runs 12", "runs 3")));
  work.follow(0);
  work.finish();
  EXPECT_TRUE(work.done());
  EXPECT_EQ(work.error(), "");
}

TEST(Slider, ResultsHaveOneDecimal) {
  EXPECT_EQ(result_text(0), "0");
  EXPECT_EQ(result_text(12000), "12");
  EXPECT_EQ(result_text(12040), "12");
  EXPECT_EQ(result_text(12050), "12.1");
  EXPECT_EQ(result_text(12960), "13");
}

}  // namespace
}  // namespace lesson
