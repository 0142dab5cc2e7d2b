#include "tests/claims/story/draft_check.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <set>
#include <tuple>

#include "app/teaching/story/document/document.h"
#include "tests/claims/headlines/situation_claims.h"

namespace claims {
namespace {

// The words of a step are true, and tell each of its commands that changes something.
void read_step(StoryBook& book, const story::DraftStep& step, Reading reading,
               const std::vector<session::Mark>& marks) {
  const Memory& memory = *reading.memory;
  for (const bool is_title : {true, false}) {
    reading.is_title = is_title;
    check_words(book, is_title ? step.title : step.text, reading, marks);
  }
  check_words(book, step.notes, reading, {});
  for (const KnownRun::Given& given : reading.run->given()) {
    if (reading.has(given.event) && !memory.told.contains(given.event) &&
        !std::holds_alternative<sim::SetTimer>(given.command) &&
        !changes_nothing(*reading.run, given.event))
      book.refute("not told: " + given.line + "\n  in: " + step.title.english() + " | " +
                  step.text.english());
  }
}

// If several requests have the words that a step names, all its sentences must fit one of them.
void check_step(StoryBook& book, const story::DraftStep& step, Reading reading,
                const std::vector<session::Mark>& marks) {
  const std::vector<std::string> earlier = book.take_false_claims();
  std::vector<std::string> found;
  for (std::size_t namesake = 0;; ++namesake) {
    Memory memory{.now = step.end.events, .namesake = namesake, .message = step.message};
    reading.memory = &memory;
    read_step(book, step, reading, marks);
    found = book.take_false_claims();
    if (found.empty() || namesake + 1 >= memory.namesakes) break;
  }
  found.insert(found.begin(), earlier.begin(), earlier.end());
  for (const std::string& claim : found) book.refute(claim);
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

}  // namespace

void check_words(StoryBook& book, const words::Phrase& words, const Reading& reading,
                 const std::vector<session::Mark>& marks) {
  const auto is_report = [&](const check::Violation& one) {
    return words.key() == "{1}." && one.event <= reading.now() &&
           words.arguments().front().english() == one.text.english();
  };
  if (std::ranges::any_of(reading.run->violations(), is_report)) return;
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

bool changes_nothing(const KnownRun& run, Event command) {
  const auto course = [](const Record& record) {
    std::vector<std::tuple<FactKind, sim::Instant, NodeId>> all;
    for (const Fact& fact : record.facts()) {
      if (fact.kind != FactKind::kCommand && fact.kind != FactKind::kNote)
        all.emplace_back(fact.kind, fact.at, fact.node);
    }
    return all;
  };
  const auto of_link = [](const sim::LinkView& link) { return std::pair(link.cut, link.held); };
  const auto of_node = [](const sim::NodeView& node) {
    return std::tie(node.mistakes, node.disk_faults);
  };
  const sim::ClusterView before = run.cluster(command - 1).view(),
                         after = run.cluster(command).view();
  return std::ranges::equal(before.links, after.links, {}, of_link, of_link) &&
         std::ranges::equal(before.nodes, after.nodes, {}, of_node, of_node) &&
         course(run) ==
             course(Record(trial::replay_without(run.recording(), {command}).recording()));
}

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
  add_main_question_claims(book);
  add_close_up_claims(book);
  add_point_title_claims(book);
  add_point_sentence_claims(book);
  // A draft quotes the headline of a request that waits.
  auto situations = std::make_shared<Book<HeadlineScene>>();
  add_situation_claims(*situations);
  book.leave_others_to([situations](const words::Phrase& words, const Reading& r) {
    sim::Cluster cluster = r.run->cluster(r.now()).clone();
    cluster.run_until(std::max(cluster.position().at, r.to.at));
    const sim::ClusterView view = cluster.view();
    const sim::RequestView* request = r.memory->request;
    situations->check(
        words, {*r.run, cluster, view, request == nullptr ? nullptr : cluster.request(request->id),
                r.now()});
    return situations->take_false_claims();
  });
  return book;
}

std::string false_claims_of(StoryBook& book, const story::Draft& draft, const KnownRun& known,
                            bool asks_all) {
  if (std::getenv("RAFTARIUM_PRINT") != nullptr) std::cout << draft.markdown;
  const std::vector<story::DraftStep>& steps = draft.steps;
  std::string found;
  const auto collect = [&](const std::string& where) {
    for (const std::string& claim : book.take_false_claims()) found += where + ": " + claim + "\n";
  };
  Memory whole{.now = known.end()};
  for (const words::Phrase& words : {draft.title, draft.subtitle})
    book.check(words, {&known, {}, steps.back().end, &whole, false, {}});
  std::set<std::string> asked;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const sim::Position end = steps[i].end;
    const sim::Position start = i == 0 ? sim::Position{} : steps[i - 1].end;
    check_step(book, steps[i],
               {&known, std::max(start, steps[i].shown_from, story::is_before), end, {}, false, {}},
               known.recording().main.marks);
    for (const story::Question& question : steps[i].questions) {
      if (!asked.insert(question.text.english()).second)
        book.refute("asked twice: " + question.text.english());
      check_question(book, question,
                     {&known, end, i + 1 < steps.size() ? steps[i + 1].end : end, {}, false, {}});
    }
    collect("step " + std::to_string(i + 1) + ", to event " + std::to_string(end.events));
  }
  if (asks_all) check_climax(book, known, draft);
  // The lesson of a boot from disk images needs their folder beside it.
  if (known.recording().disk_images.empty()) check_markdown(book, draft);
  collect("the draft");
  return found;
}

}  // namespace claims
