// Problems about a teacher's own logs.
#include "app/teaching/exercises/own_logs.h"

#include <algorithm>
#include <set>

#include "app/checking/drawn/starts.h"
#include "app/checking/drawn/witness.h"
#include "app/teaching/exercises/generator.h"
#include "app/teaching/exercises/sheets.h"
#include "tests/drawn/drawings.h"

namespace exercises {
namespace {

Result<std::vector<Problem>> all_about(const drawn::Drawing& drawing) {
  return problems_about(drawing, Order{}.kinds, 3);
}

bool ends_as_claimed(const std::optional<std::string>& witness) {
  return witness && session::run_scenario_text(*witness, "witness", {}).exit == session::Exit::kOk;
}

bool wins_on_the_cluster(const drawn::Drawing& drawing, std::size_t place) {
  auto run = session::run_scenario_text(drawn::election_witness(drawing, place), "w", {});
  return run.session.value().view().leader == drawn::id_of(place);
}

void expect_true_key(const Problem& one) {
  const drawn::Drawing& drawing = one.drawing;
  const std::string answer = one.options[one.right].text.english();
  if (one.entry) {
    EXPECT_EQ(ends_as_claimed(drawn::entry_witness(drawing, *one.entry, true)),
              !answer.starts_with("No "));
    EXPECT_EQ(ends_as_claimed(drawn::entry_witness(drawing, *one.entry, false)),
              !answer.starts_with("Every "));
  } else if (one.candidate) {
    EXPECT_EQ(wins_on_the_cluster(drawing, *one.candidate), answer == "Yes");
  } else if (one.kind == Kind::kElect) {
    for (std::size_t place = 0; place < drawing.size(); ++place) {
      EXPECT_EQ(wins_on_the_cluster(drawing, place),
                answer.find("n" + std::to_string(place + 1)) != std::string::npos);
    }
  } else {
    EXPECT_EQ(answer, "Yes");
    EXPECT_TRUE(ends_as_claimed(drawn::past_witness(drawing, drawn::can_occur(drawing).reigns)));
  }
}

TEST(OwnLogs, TheRealClusterConfirmsTheKeys) {
  for (const drawn::Drawing& drawing :
       {drawn::figure("7"), drawn::figure("8c"), drawn::drawn_as("1"),
        drawn::drawn_as("1 1\n1 1\n1 1"), drawn::drawn_as("n1 down: 1 2\nn2: 1 2\nn3: 1"),
        drawn::random_drawing(5, 4)}) {
    SCOPED_TRACE(drawn::log_lines(drawing));
    const std::vector<Problem> problems = *all_about(drawing);
    EXPECT_GE(problems.size(), 2U);
    std::set<std::string> questions;
    for (const Problem& one : problems) {
      EXPECT_EQ(one.drawing, drawing);
      EXPECT_TRUE(questions.insert(one.question.english()).second);
      expect_true_key(one);
    }
  }
}

TEST(OwnLogs, Figure8AsksAboutTheOldEntryOnAMajorityFirst) {
  const std::vector<Problem> problems = *all_about(drawn::figure("8c"));
  EXPECT_EQ(drawn::print(problems.at(2).entry.value()), "2:2");
}

TEST(OwnLogs, LogsThatCannotOccurHaveOneProblem) {
  const drawn::Drawing drawing = drawn::drawn_as("1 2\n2 2\n1");
  const std::vector<Problem> problems = *all_about(drawing);
  ASSERT_EQ(problems.size(), 1U);
  EXPECT_EQ(problems[0].options[problems[0].right].text.english(), "No");
  EXPECT_FALSE(problems_about(drawing, {Kind::kEntry}, 1));
}

std::vector<std::string> texts_on_sheets(const std::vector<Problem>& problems) {
  const scene::RoughMeasure measure;
  std::vector<std::string> texts;
  draw_sheets(measure, problems, [&texts](const scene::DisplayList& page) {
    for (const scene::Shape& shape : page.shapes()) {
      EXPECT_LT(shape.box.right(), kPage.x - 30);
      if (shape.kind != scene::ShapeKind::kText) continue;
      texts.emplace_back(page.text_of(shape));
      if (texts.back() != legend().text()) {
        EXPECT_LT(shape.box.y, kPage.y - 55) << texts.back();
      }
    }
  });
  return texts;
}

TEST(OwnLogs, TheSheetShowsAllThatTheKeyDependsOn) {
  const std::vector<Problem> problems = *all_about(drawn::drawn_as(
      "n1 in term 3, down: 1 2\nn2 in term 2, vote n1: 1 2\nn3 in term 2, commit 1: 1"));
  const std::vector<std::string> texts = texts_on_sheets(problems);
  for (const char* note : {"term 3, down", "term 2, voted for n1", "term 2, commit 1"})
    EXPECT_EQ(std::count(texts.begin(), texts.end(), note), 1) << note;
  EXPECT_TRUE(problems.back().question.english().ends_with(
      "No message is on its way. A node that is down may return."));
}

TEST(OwnLogs, TheLargestDrawingFitsAndALargerOneIsRefused) {
  drawn::Log log;
  while (log.size() < kMostEntriesOnSheet) log.push_back({log.size() + 1});
  std::vector<drawn::Log> logs;
  for (std::size_t place = 0; place < 9; ++place)
    logs.emplace_back(log.begin(), log.end() - static_cast<std::ptrdiff_t>(place));
  drawn::Drawing drawing = drawn::with_logs(logs);
  drawing[8].down = true;
  ++drawing[8].term.value;
  EXPECT_GT(texts_on_sheets(*all_about(drawing)).size(), 150U);
  EXPECT_GT(texts_on_sheets(*problems_about(drawing, {Kind::kEntry}, 1)).size(), 150U);
  drawing[0].log.push_back(log.back());
  EXPECT_EQ(all_about(drawing).error().message,
            "n1 has 21 entries, and an exercise has room for 20. Shorten that log.");
}

TEST(TooManyProblems, AreRefusedBeforeTheFirstIsMade) {
  for (const std::vector<Kind>& kinds : {Order{}.kinds, {Kind::kEntry}, {Kind::kNode}}) {
    const auto problems = make_problems({.count = 2000, .level = 1, .kinds = kinds},
                                        [](std::size_t) { ADD_FAILURE() << "it has begun"; });
    ASSERT_FALSE(problems);
    EXPECT_NE(problems.error().message.find("--level 2"), std::string::npos);
  }
}

}  // namespace
}  // namespace exercises
