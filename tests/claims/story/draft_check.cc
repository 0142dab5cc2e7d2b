#include "tests/claims/story/draft_check.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <ranges>
#include <regex>
#include <set>
#include <tuple>

#include "app/simulation/decisions/reasons.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/rule_behind.h"
#include "app/teaching/story/document/document.h"
#include "tests/claims/for_class/caption_claims.h"
#include "tests/claims/headlines/situation_claims.h"
#include "tests/claims/why/chains.h"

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
                const std::vector<session::Mark>& marks, decisions::Reader record) {
  std::vector<decisions::Decision> decided;
  const bool looks_back =
      step.close_up || (!reading.run->violations().empty() &&
                        reading.run->violations().front().event <= step.end.events);
  record.each({looks_back ? 0 : reading.from.events + 1, step.end.events}, {},
              [&](const decisions::Decision& one) {
                if (step.message == 0 || one.letter.id == step.message) decided.push_back(one);
              });
  const std::vector<std::string> earlier = book.take_false_claims();
  std::vector<std::string> found;
  for (std::size_t namesake = 0;; ++namesake) {
    Memory memory{.now = step.end.events,
                  .namesake = namesake,
                  .message = step.message,
                  .shown = step.event,
                  .decided = &decided};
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
           (given.line.starts_with("crash") || given.line.starts_with("disk")) &&
           !changes_nothing(*reading.run, given.event);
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
  if (!title.empty() && title != "{1} is violated" && title != "{1}, which is out of date" &&
      !step->text.english().contains(" is violated.") &&
      !step->text.english().contains("out of date."))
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

using FalseClaims = std::vector<std::string>;

// A caption is true if it is true of a fact of the step.
FalseClaims judge_caption(Book<Headlined>& captions, const words::Phrase& words, const Reading& r) {
  FalseClaims found{"the step has no request and no message: " + words.english()};
  const bool holds = r.deed([&](const Fact& fact) {
    if (fact.kind != FactKind::kRequest && fact.message_type.empty()) return false;
    captions.check(words, {r.run, &fact});
    FalseClaims wrong = captions.take_false_claims();
    if (!wrong.empty()) found = wrong;
    if (wrong.empty() && fact.kind == FactKind::kRequest)
      r.memory->request = &r.run->requests().at(fact.message - 1);
    return wrong.empty();
  });
  return holds ? FalseClaims() : found;
}

bool same_words(const words::Phrase& one, const words::Phrase& other) {
  const auto plain = [](const words::Phrase& words) {
    const std::string text = words.capitalised().english();
    return text.ends_with('.') ? text : text + ".";
  };
  return !other.empty() && plain(one) == plain(other);
}

// The decision is checked against the facts, as a link of a chain is.
FalseClaims judge_link(ChainBook& chains, const decisions::Decision& one, const Reading& r) {
  const auto given = std::ranges::find(r.run->given(), one.id.event, &KnownRun::Given::event);
  why::Chain chain;
  why::Link& link = chain.links.emplace_back();
  link.at = one.position();
  link.rule = decisions::rule_name(one.rule);
  link.node = one.who.node;
  link.fact = one.fact;
  link.text = decisions::clause_of(one);
  if (given != r.run->given().end()) link.command = given->line;
  chains.check_chain({*r.run, chain, r.to.events});
  r.memory->told.insert(one.id.event);
  r.names(one.who.node);
  return chains.take_false_claims();
}

// The rows of decisions and the teller have claims of their own. Here, their words must be those
// for a decision or a fact of this very step. Returns none for other words.
std::optional<FalseClaims> judge_quotation(ChainBook& chains, const words::Phrase& words,
                                           const Reading& r) {
  const auto is_report = [&](const check::Violation& one) {
    return r.has(one.event) &&
           (same_words(words, one.text) || words.english() == check::words_of(one.property).title);
  };
  if (std::ranges::any_of(r.run->violations(), is_report)) return FalseClaims();
  if (r.memory->decided == nullptr) return std::nullopt;
  static const std::regex kNodes(R"((n\d+(, | and )?)+)");
  const bool has_subject =
      words.key() == "{1} {2}" && std::regex_match(words.arguments()[0].english(), kNodes);
  for (const decisions::Decision& one : *r.memory->decided | std::views::reverse) {
    if (one.id.event > r.to.events) continue;
    if (same_words(words, decisions::principle_of(one)) ||
        same_words(words, decisions::difference_of(one)))
      return FalseClaims();
    if (same_words(words, decisions::clause_of(one))) return judge_link(chains, one, r);
    if (one.effect().reason == nullptr || !has_subject ||
        !lists(Said(words).nodes(1), one.who.node))
      continue;
    const words::Deed deed = one.effect().reason(one.seen, false).deed;
    if (words.arguments()[1] == deed.one || words.arguments()[1] == deed.many)
      return judge_link(chains, one, r);
  }
  const bool is_told = r.deed([&](const Fact& fact) {
    const words::Narration told = words::narrate(fact);
    return same_words(words, told.what) || same_words(words, told.reason) ||
           same_words(words, words::rule_behind(fact));
  });
  return is_told ? std::optional(FalseClaims()) : std::nullopt;
}

bool has_claim_as_one(const StoryBook& book, const words::Phrase& sentence) {
  return std::ranges::any_of(Said::as_one_sentence(sentence), [&book](const Said& said) {
    return book.unclaimed({std::string(said.key())}).empty();
  });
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
  const auto is_difference = [&](const decisions::Decision& one) {
    return same_words(words, decisions::difference_of(one));
  };
  if (reading.memory->decided != nullptr &&
      std::ranges::any_of(*reading.memory->decided, is_difference))
    return;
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
  add_stop_claims(book);
  add_point_title_claims(book);
  add_point_sentence_claims(book);
  auto captions = std::make_shared<Book<Headlined>>(headline_book());
  book.ask_first([captions, own = std::make_shared<const StoryBook>(book),
                  chains = std::make_shared<ChainBook>()](
                     const words::Phrase& words, const Reading& r) -> std::optional<FalseClaims> {
    const bool is_joint =
        words.key() == "{1}." || (words.key() == "{1} {2}" && !has_claim_as_one(*own, words));
    const bool is_own = own->knows(words) && !is_joint && r.from != r.to &&
                        words.key() != "{1} from {2} to {3} is lost";
    const bool wraps_own = words.key() == "{1}." && !words.arguments()[0].key().empty();
    if (words.key() == "{1} {2}" && captions->knows(words) && !has_claim_as_one(*own, words) &&
        words.arguments()[0].key() == "a client")
      return std::optional(judge_caption(*captions, words, r));
    return is_own || wraps_own || r.marked ? std::nullopt : judge_quotation(*chains, words, r);
  });
  // A draft quotes the wall: its captions, the rows of decisions, and how things stand.
  auto situations = std::make_shared<Book<HeadlineScene>>();
  add_situation_claims(*situations);
  book.leave_others_to([situations, captions](const words::Phrase& words, const Reading& r) {
    if (captions->knows(words)) return judge_caption(*captions, words, r);
    sim::Cluster cluster = r.run->cluster(r.now()).clone();
    cluster.run_until(std::max(cluster.position().at, r.to.at));
    const sim::ClusterView view = cluster.view();
    // The headline is about one of the requests, or about none.
    FalseClaims found;
    for (std::size_t number = view.requests.size();
         number == view.requests.size() || !found.empty(); --number) {
      static const sim::RequestView kNone;
      situations->check(
          words, {*r.run, cluster, view, number == 0 ? &kNone : cluster.request(number), r.now()});
      found = situations->take_false_claims();
      if (number == 0) break;
    }
    return found;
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
  const session::Session replay = *session::Session::replay(known.recording(), session::AtEnd{});
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const sim::Position end = steps[i].end;
    const sim::Position start = i == 0 ? sim::Position{} : steps[i - 1].end;
    check_step(book, steps[i],
               {&known, std::max(start, steps[i].shown_from, story::is_before), end, {}, false, {}},
               known.recording().main.marks, replay.decisions());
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
