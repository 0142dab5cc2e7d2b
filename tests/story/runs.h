// Runs and drafts for the tests of stories.
#pragma once

#include <gtest/gtest.h>

#include "app/simulation/session/run_scenario.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/drafting/draft.h"

namespace story {

// n1 is cut off with a write that the next leader replaces.
inline constexpr const char* kLostWrite =
    "campaign n1\nuntil leader n1\ntick 8\nput x 1\ntick 8\npartition {n1 n2} {n3 n4 n5}\ntick 3\n"
    "put x 2 via n1\ntick 4\ncampaign n3\ntick 9\nheal\ntick 12\n";
inline constexpr const char* kNastyText = "a | b \\| ``` ## --> </script> *c* <!-- 中文 & 1.";

inline session::Session run_of(const std::string& scenario) {
  session::RunOutcome outcome = session::run_scenario_text(scenario, "test", {});
  if (!outcome.session) std::abort();
  return *std::move(outcome.session);
}

inline Document drafted(const session::Session& run, std::size_t questions = 0) {
  const Result<std::string> text = draft(run.recording(), {.questions = questions});
  EXPECT_TRUE(text) << text.error().message;
  return {text ? *text : "", "f.md"};
}

inline std::vector<std::string> titles_of(const Document& document) {
  std::vector<std::string> titles;
  titles.reserve(document.steps());
  for (std::size_t step = 0; step < document.steps(); ++step)
    titles.push_back(document.title_of(step));
  return titles;
}

// Returns the number of steps if none has the title.
inline std::size_t step_titled(const Document& story, const std::string& title) {
  const std::vector<std::string> titles = titles_of(story);
  return static_cast<std::size_t>(std::find(titles.begin(), titles.end(), title) - titles.begin());
}

// Returns the text of the step with this title, or else the whole lesson.
inline std::string text_under(const Document& story, const std::string& title) {
  const std::size_t step = step_titled(story, title);
  return step < story.steps() ? story.text_of(step) : "no such step in\n" + story.text();
}

// Returns what `lesson check` finds, and whether the lesson's run is another one.
inline std::string faults_of(Document& document, const session::Session& run) {
  if (!document.problems().empty())
    return document.problems().front().text + "\n" + document.text();
  session::Session& played = document.played()->session;
  if (!played.seek(session::AtEnd{}) || played.position() != run.position() ||
      played.cluster().digest() != run.cluster().digest())
    return "another run:\n" + document.text();
  return "";
}

}  // namespace story
