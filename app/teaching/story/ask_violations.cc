// The questions about a violation.
#include <algorithm>

#include "app/simulation/checks/newer.h"
#include "app/simulation/scenario/print.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/asker.h"
#include "app/teaching/story/command_words.h"
#include "app/teaching/story/violation_words.h"
#include "app/teaching/story/wording.h"

namespace story {
namespace {

using check::Property;
using words::phrase;
using words::Phrase;

// More than any other question is worth, so the run's first violation is always asked first.
constexpr int kClimax = 100;

Phrase promise_words(Property property) {
  const check::PropertyWords& row = check::words_of(property);
  return phrase("“{1}”: {2}", Phrase::of_key(std::string(row.title)),
                Phrase::of_key(std::string(row.sentence)));
}

bool breaks(std::span<const Headline> headlines, Property property) {
  return std::any_of(headlines.begin(), headlines.end(), [property](const Headline& one) {
    return one.news == News::kViolation && one.property == property;
  });
}

Choice value_choice(const sim::RequestView& read, const std::optional<std::string>& value,
                    const Phrase& reason) {
  scenario::ResultIs result;
  result.request = read.id;
  result.outcome = sim::Outcome::kOk;
  result.output = scenario::AbsentOutput{};
  if (value) result.output = *value;
  const std::string& key = read.request.key;
  return {value ? phrase("It reads {1}", shortened(key + "=" + *value))
                : phrase("It reads that {1} has no value", shortened(key)),
          reason, scenario::print(scenario::Predicate{result})};
}

bool ask_about_stale_read(Asker& asker, const Headline& violation, int worth) {
  const Passage& passage = asker.passage();
  const sim::Requests& all = passage.after.view.requests;
  const sim::RequestView& read = *passage.request_of(violation);
  // The question must not fit another request of this client, too.
  for (const sim::RequestView& other : all) {
    const bool over = other.returned && other.return_event <= passage.span.from.events;
    if (other.id != read.id && other.client == read.client && !over &&
        request_name(other) == request_name(read))
      return false;
  }
  const auto newer =
      check::value_told(all[static_cast<std::size_t>(violation.newer - 1)], read.request.key);
  if (!newer) return false;
  const Phrase reason = violation_words(passage, violation);
  std::vector<Choice> choices = {value_choice(read, *newer, reason),
                                 value_choice(read, read.output, reason),
                                 {phrase("No value: it is refused, or still waits"), reason,
                                  "not result r" + std::to_string(read.id) + " = ok"}};
  if (choices[0].text == choices[1].text) return false;
  asker.shuffle(choices);
  return asker.add(Topic::kViolation, worth,
                   phrase("What does {1} get for “{2}” in the next step?", client_name(read.client),
                          request_name(read)),
                   std::move(choices));
}

// No predicate tells whether a property holds, so these options have no conditions.
void ask_which_property(Asker& asker, const Headline& violation, int worth) {
  constexpr std::size_t kProperties = 3;
  const Passage& passage = asker.passage();
  const Phrase reason = violation_words(passage, violation);
  std::vector<Choice> choices = {{promise_words(violation.property), reason, "", true}};
  const auto so_far = passage.played.chronicle.headlines({{}, passage.span.to});
  for (const Property other :
       {Property::kElectionSafety, Property::kLeaderCompleteness, Property::kLeaderAppendOnly,
        Property::kStateMachineSafety, Property::kLogMatching}) {
    if (choices.size() < kProperties && !breaks(so_far, other))
      choices.push_back({promise_words(other), reason});
  }
  asker.shuffle(choices);
  choices.push_back({phrase("None: all properties hold"), reason});
  asker.add(Topic::kViolation, worth, phrase("Which property is violated in the next step?"),
            std::move(choices));
}

}  // namespace

void ask_about_a_violation(Asker& asker) {
  const std::span<const Headline> all = asker.passage().headlines();
  const auto violation = std::find_if(
      all.begin(), all.end(), [](const Headline& one) { return one.news == News::kViolation; });
  if (violation == all.end()) return;
  const int worth = &*violation == asker.passage().played.chronicle.first_violation() ? kClimax : 7;
  if (!is_stale_read(asker.passage(), *violation) ||
      !ask_about_stale_read(asker, *violation, worth))
    ask_which_property(asker, *violation, worth);
}

std::vector<std::string> wrong_properties(const Played& played) {
  std::vector<std::string> errors;
  for (const lesson::Predict* question : lesson::parts_of<lesson::Predict>(played.lesson.steps)) {
    const std::size_t next = question->step + 1;
    const Span span = next < played.parts.size() ? played.span_of(next) : Span{};
    for (const lesson::Choice& choice : question->choices) {
      if (!choice.marked || choice.holds) continue;
      for (const check::PropertyWords& row : check::kPropertyTable) {
        if (lesson::plain(choice.text) != promise_words(row.property).text() ||
            breaks(played.chronicle.headlines(span), row.property))
          continue;
        errors.push_back(lesson::at_line(
            played.lesson.file, choice.line,
            words::tr("The next step does not violate this property. Move its end, or remove the "
                      "question.")));
      }
    }
  }
  return errors;
}

}  // namespace story
