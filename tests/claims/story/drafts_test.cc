// Checks each sentence of drafts against the record of their runs. RAFTARIUM_PRINT prints the
// drafts.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <set>

#include "app/simulation/scenario/parser.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/drafting/draft.h"
#include "tests/claims/story/rare_runs.h"
#include "tests/claims/story/reading.h"
#include "tests/claims/untidy.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

constexpr std::size_t kAllQuestions = 1000;

StoryBook story_book() {
  StoryBook book;
  add_step_claims(book);
  add_command_claims(book);
  add_request_claims(book);
  add_write_claims(book);
  add_election_claims(book);
  add_log_claims(book);
  add_standing_claims(book);
  add_outlook_claims(book);
  add_question_claims(book);
  return book;
}

// Words without a template must be the user's own: a mark, or a command.
void check_words(StoryBook& book, const words::Phrase& words, const Reading& reading,
                 const std::vector<session::Mark>& marks) {
  book.check(words, reading);
  if (!words.key().empty() || words.empty()) return;
  const std::string text = words.english();
  const auto is_quoted = [&](const session::Mark& mark) {
    return !mark.text.empty() && text.find(mark.text.substr(1)) != std::string::npos;
  };
  if (std::ranges::none_of(marks, is_quoted) &&
      !reading.tells([&](const KnownRun::Given& given) { return shows(text, given.line); }))
    book.refute("no template: " + text);
}

// The words of a step are true, and tell each of its commands.
void check_step(StoryBook& book, const story::DraftStep& step, Reading reading,
                const std::vector<session::Mark>& marks) {
  Memory memory{.now = step.end.events};
  reading.memory = &memory;
  for (const bool is_title : {true, false}) {
    reading.is_title = is_title;
    check_words(book, is_title ? step.title : step.text, reading, marks);
  }
  for (const KnownRun::Given& given : reading.run->given()) {
    if (reading.has(given.event) && !memory.told.contains(given.event) &&
        !std::holds_alternative<sim::SetTimer>(given.command))
      book.refute("not told: " + given.line + "\n  in: " + step.title.english() + " | " +
                  step.text.english());
  }
}

void check_question(StoryBook& book, const story::Question& question, Reading reading) {
  Memory asked{.now = reading.to.events};
  reading.memory = &asked;
  check_words(book, question.text, reading, {});
  const bool predicts =
      question.topic == story::Topic::kEntry || question.topic == story::Topic::kClient;
  const auto decides = [&](const KnownRun::Given& given) {
    return reading.has(given.event) &&
           (given.line.starts_with("crash") || given.line.starts_with("disk"));
  };
  if (predicts && asked.told.empty() && std::ranges::any_of(reading.run->given(), decides))
    book.refute("the question hides the step's commands: " + question.text.english());
  std::set<std::string> reasons;
  for (const story::Choice& choice : question.choices) {
    if (!reasons.insert(choice.reason.english()).second)
      book.refute("two options share: " + choice.reason.english());
    Memory chosen = asked;
    reading.memory = &chosen;
    reading.marked = choice.right;
    check_words(book, choice.text, reading, {});
    reading.marked.reset();
    check_words(book, choice.reason, reading, {});
  }
}

// The first violation has the title of its step, and the best question.
void check_climax(StoryBook& book, const KnownRun& run, const story::Draft& draft) {
  if (run.violations().empty() || run.violations().front().event == 0) return;
  const auto step = std::ranges::find_if(draft.steps, [&](const story::DraftStep& one) {
    return one.end.events >= run.violations().front().event;
  });
  const std::string_view title = step->title.key();
  if (!title.empty() && title != "“{1}” is violated" && title != "“{1}” returns a stale value" &&
      title != "Both {1} and {2} lead term {3}")
    book.refute("the first violation is titled: " + step->title.english());
  if (step->shown_from.events >= run.violations().front().event)
    book.refute("the first violation is trimmed");
  if (step == draft.steps.begin()) return book.refute("no step comes before the first violation");
  int best = -1, others = -1;
  for (const story::DraftStep& one : draft.steps) {
    for (const story::Question& question : one.questions) {
      const bool is_it = &one == &*(step - 1) && question.topic == story::Topic::kViolation;
      (is_it ? best : others) = std::max(is_it ? best : others, question.worth);
    }
  }
  if (best <= others) book.refute("the first violation is not the first question");
}

// The lesson that a user gets has just the sentences that were checked, and is valid.
void check_markdown(StoryBook& book, const story::Draft& draft) {
  const story::Document story(draft.markdown, "draft.md");
  if (!story.problems().empty()) return book.refute("no lesson: " + story.problems().front().text);
  std::string read, checked;
  for (std::size_t i = 0; i < story.steps(); ++i) {
    read += story.title_of(i) + "\n" + story.text_of(i) + "\n";
    const auto asked = lesson::parts_of<lesson::Predict>(story.played()->lesson.steps[i]).size();
    for (std::size_t k = 0; k < asked; ++k) {
      const story::Proposal question = story.question(i, k);
      read += question.question + "\n";
      for (const story::Option& one : question.options)
        read += (one.right ? "x " : "- ") + one.text + " " + one.comment + "\n";
    }
  }
  for (const story::DraftStep& step : draft.steps) {
    checked += step.title.english() + "\n" + step.text.english();
    checked += (step.text.empty() && !step.caption.empty() ? "" : "\n") + step.caption;
    for (const story::Question& question : step.questions) {
      checked += question.text.english() + "\n";
      for (const story::Choice& one : question.choices)
        checked +=
            (one.right ? "x " : "- ") + one.text.english() + " " + one.reason.english() + "\n";
    }
  }
  if (read != checked) book.refute("the lesson reads\n" + read + "instead of\n" + checked);
}

std::string false_claims(StoryBook& book, const Run& run, const KnownRun& known,
                         std::size_t questions) {
  const Result<story::Draft> draft =
      story::draft_with_steps(run.recording, {.questions = questions});
  if (!draft) return draft.error().message;
  if (std::getenv("RAFTARIUM_PRINT") != nullptr) std::cout << draft->markdown;
  const std::vector<story::DraftStep>& steps = draft->steps;
  std::string found;
  const auto collect = [&](const std::string& where) {
    for (const std::string& claim : book.take_false_claims()) found += where + ": " + claim + "\n";
  };
  Memory whole{.now = known.end()};
  for (const words::Phrase& words : {draft->title, draft->subtitle})
    book.check(words, {&known, {}, steps.back().end, &whole, false, {}});
  std::set<std::string> asked;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const sim::Position end = steps[i].end;
    const sim::Position start = i == 0 ? sim::Position{} : steps[i - 1].end;
    check_step(book, steps[i],
               {&known, std::max(start, steps[i].shown_from, story::is_before), end, {}, false, {}},
               run.recording.main.marks);
    for (const story::Question& question : steps[i].questions) {
      if (!asked.insert(question.text.english()).second)
        book.refute("asked twice: " + question.text.english());
      check_question(book, question,
                     {&known, end, i + 1 < steps.size() ? steps[i + 1].end : end, {}, false, {}});
    }
    collect("step " + std::to_string(i + 1) + ", to event " + std::to_string(end.events));
  }
  if (questions > 0) check_climax(book, known, *draft);
  // The lesson of a boot from disk images needs their folder beside it.
  if (run.recording.disk_images.empty()) check_markdown(book, *draft);
  collect("the draft");
  return found;
}

// A draft leaves out the forecasts that would answer its questions, so check one without any, too.
std::string false_claims(StoryBook& book, const Run& run) {
  const KnownRun known(run.recording);
  const std::string found = false_claims(book, run, known, kAllQuestions);
  return found + false_claims(book, run, known, 0);
}

TEST(StoryClaims, EachTemplateHasAClaim) {
  const StoryBook book = story_book();
  std::set<std::string> told = templates_in({"app/teaching/story"});
  // No draft of a run has these. The tests Conditions and ProofDraft compare them with their runs.
  const std::set<std::string> elsewhere = templates_in(
      {"app/teaching/story/questions/conditions.cc", "app/teaching/story/drafting/proof_draft.cc"});
  for (const std::string& sentence : elsewhere) told.erase(sentence);
  EXPECT_EQ(book.unclaimed(told), "");
  // A draft quotes only some templates of these files. One without a claim fails when it is met.
  EXPECT_EQ(
      book.outdated(templates_in({"app/teaching/story", "app/explaining/explain/plain_words.cc",
                                  "app/explaining/explain/obstacle_words.cc",
                                  "app/explaining/explain/rule_behind.cc", "app/explaining/why",
                                  "app/simulation/fact_words/narrate.cc"})),
      "");
}

TEST(StoryClaims, HoldInRunsThatOnceWereToldWrongly) {
  StoryBook book = story_book();
  for (const auto& file :
       std::filesystem::directory_iterator(in_source_tree("tests/story/scenarios"))) {
    const std::string scenario = *files::read_file(file.path().string(), 1 << 16);
    EXPECT_EQ(false_claims(book, run_of_text(scenario)), "") << file.path();
  }
}

// The client c1 goes on with the numbers of the earlier run, whose entries are still in the logs.
TEST(StoryClaims, HoldForAWriteAfterABootFromDiskImages) {
  const session::Session earlier = *session::Session::replay(
      run_of_text("nodes 3\ncampaign n1\ntick 5\nput x 1\ntick 8\n").recording);
  session::DiskImages images;
  for (std::uint64_t id = 1; id <= 3; ++id) images.push_back(*earlier.cluster().database({id}));
  session::Session run = *session::Session::start(earlier.cluster().config(), images);
  for (const char* line : {"campaign n1", "tick 5", "put y 2", "tick 8"})
    ASSERT_TRUE(run.execute(*scenario::parse_statement(line)));
  const Record record(run.recording());
  EXPECT_EQ(record.entries_of(record.requests().at(0)), (Entries{{4, 2}}));
  EXPECT_NE(story::draft(run.recording(), {})->find("as entry 4"), std::string::npos);
  StoryBook book = story_book();
  EXPECT_EQ(false_claims(book, {"", run.recording()}), "");
}

// Plays the README's first five minutes. Each click waits for a while that depends on the seed.
Run first_five_minutes(std::uint64_t seed) {
  std::string text = "seed " + std::to_string(seed) + "\nuntil leader any\ntick 4\n";
  const auto leader = [&] {
    const Record record(run_of_text(text).recording);
    return words::names({record.leader(record.end())});
  };
  const std::string wait = "tick " + std::to_string(3 + seed % 5) + "\n";
  text += "put x 1\n" + wait;
  const std::string crashed = leader();
  text += "crash " + crashed + "\nuntil leader any\n" + wait + "restart " + crashed + "\n" + wait;
  text += "put x 2\nuntil converged\n";
  text += "partition {" + leader() + "}\n" + wait + "put x 3\ntick " +
          std::to_string(12 + 5 * seed % 30);
  return run_of_text(text + "\nheal\nuntil converged\ncompact\n" + wait);
}

TEST(StoryClaims, HoldAfterTheFirstFiveMinutes) {
  StoryBook book = story_book();
  std::size_t retried = 0;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const claims::Run run = first_five_minutes(seed);
    EXPECT_EQ(false_claims(book, run), "") << run.scenario;
    const std::string draft = *story::draft(run.recording, {.questions = 3});
    EXPECT_EQ(draft.find("The cluster loses “x=3”"), std::string::npos) << run.scenario;
    retried += draft.find("drops its copy of “x=3”") != std::string::npos ? 1U : 0U;
  }
  EXPECT_GE(retried, 4U);
}

TEST(StoryClaims, HoldInUntidyRuns) {
  StoryBook book = story_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(2 * untidy_plots().size());
  // Each of these has a case that the first seeds lack.
  for (const std::uint64_t rare : {78U, 84U, 217U, 339U}) {
    if (seeds.size() > 1 && seeds.back() < rare) seeds.push_back(rare);
  }
  for (const std::uint64_t seed : seeds) {
    const UntidyRun run = untidy_run(seed);
    keep_scenario(run, seed);
    const std::string found = false_claims(book, run);
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
  book.print_reach();
}

// Every new run of the window has this setting.
TEST(StoryClaims, HoldWhileApplyingTakesTime) {
  StoryBook book = story_book();
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size())) {
    const UntidyRun run = untidy_run(seed, "set apply-latency 0.5\n");
    keep_scenario(run, seed);
    const std::string found = false_claims(book, run);
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
}

TEST(StoryClaims, HoldInRunsAsUsersMakeThem) {
  StoryBook book = story_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(40);
  // In these, a rival of the candidate has a stalled disk or is down, or the members are changing.
  if (seeds.size() > 1 && seeds.back() < 257)
    seeds.insert(seeds.end(), {257, 382, 815, 1229, 1782});
  for (const std::uint64_t seed : seeds) {
    const claims::Run run = story_run_of_seed(seed);
    keep_scenario(run, seed);
    const std::string found = false_claims(book, run);
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
  const std::uint64_t reach = book.print_reach();
  EXPECT_GE(reach, seeds.size() >= kRunsOfNight ? 90U : 1U);
}

}  // namespace
}  // namespace claims
