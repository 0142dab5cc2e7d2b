// The questions about a violation.
#include <algorithm>

#include "app/simulation/checks/newer.h"
#include "app/simulation/scenario/print.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/lesson/verdict.h"
#include "app/teaching/story/points/point.h"
#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using check::Property;
using words::phrase;
using words::Phrase;

// More than any other question is worth, so the run's first violation is always asked first.
constexpr int kClimax = 100;

// Says what a violation of the property means, in few words.
Phrase breach_words(Property property) {
  if (property == Property::kElectionSafety) return phrase("A term gets two leaders");
  if (property == Property::kLeaderCompleteness) return phrase("A leader lacks a committed entry");
  if (property == Property::kStateMachineSafety) return phrase("Nodes apply different entries");
  if (property == Property::kVoteOnce) return phrase("A node votes twice in a term");
  return phrase("“{1}” is violated", Phrase::of_key(std::string(check::words_of(property).title)));
}

// Earlier drafts had this as an option.
Phrase promise_words(Property property) {
  const check::PropertyWords& row = check::words_of(property);
  return phrase("“{1}”: {2}", Phrase::of_key(std::string(row.title)),
                Phrase::of_key(std::string(row.sentence)));
}

bool breaks(const Played& played, const Span& span, Property property) {
  const std::vector<const Breach*> all = breaches_in(played, span);
  return std::any_of(all.begin(), all.end(),
                     [property](const Breach* one) { return one->violation.property == property; });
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
                : phrase("It finds no value for {1}", shortened(key)),
          reason, scenario::print(scenario::Predicate{result})};
}

bool ask_about_stale_read(Asker& asker, const Breach& violation, int worth) {
  const Passage& passage = asker.passage();
  const sim::Requests& all = passage.after.view.requests;
  const sim::RequestView& read = all[static_cast<std::size_t>(violation.request - 1)];
  if (read.request.operation != sim::Operation::kGet) return false;
  // The question must not fit another request, too.
  for (const sim::RequestView& other : all) {
    const bool over = other.returned && other.return_event <= passage.span.from.events;
    if (other.id != read.id && !over && request_name(other) == request_name(read)) return false;
  }
  const auto newer =
      check::value_told(all[static_cast<std::size_t>(violation.newer - 1)], read.request.key);
  if (!newer) return false;
  const bool local =
      last_decided(passage.played, passage.span.to, [&read](const Decided& one) {
        return one.request == read.id && one.rule == decisions::AnyRule(kv::Rule::kReadsLocally);
      }).has_value();
  std::vector<Choice> choices = {
      value_choice(read, *newer,
                   phrase("That is the newest value, but the store of {1} does not hold it.",
                          read.answered)),
      value_choice(read, read.output,
                   local
                       ? phrase("{1} asks no other node, so it cannot know that its value is old.",
                                read.answered)
                       : phrase("{1} answers with a value that is out of date.", read.answered)),
      {phrase("No answer, or a refusal"),
       phrase("Only a safe read waits until a majority has confirmed the leader."),
       "not result r" + std::to_string(read.id) + " = ok"}};
  if (choices[0].text == choices[1].text) return false;
  asker.shuffle(choices);
  const std::vector<const Decided*> sent = passage.all(
      [&read](const Decided& one) { return one.command && one.id.event == read.call_event; });
  return asker.add(Topic::kViolation, worth,
                   read.request.read == sim::ReadMode::kLocal
                       ? phrase("“{1}” reaches {2} as a local read. What does the client get?",
                                request_name(read), read.answered)
                       : phrase("“{1}” reaches {2}. What does the client get?", request_name(read),
                                read.answered),
                   std::move(choices), sent.empty() ? nullptr : sent.front());
}

// No predicate tells whether a property holds, so these options have no conditions.
void ask_which_property(Asker& asker, const check::Violation& violation, int worth) {
  constexpr std::size_t kProperties = 2;
  const Passage& passage = asker.passage();
  const auto promise = [](Property property) {
    return Phrase::of_key(std::string(check::words_of(property).sentence));
  };
  std::vector<Choice> choices = {
      {breach_words(violation.property),
       phrase("This promise is violated: {1}", promise(violation.property)), "", true}};
  const auto loses_disk = [](const Decided& one) {
    return std::holds_alternative<sim::DiskLost>(one.detail);
  };
  for (const Property other :
       {Property::kElectionSafety, Property::kLeaderCompleteness, Property::kStateMachineSafety}) {
    // A second vote soon leads to a second leader.
    const bool follows =
        violation.property == Property::kVoteOnce && other == Property::kElectionSafety;
    // After a lost disk, a leader of an old term may lack an entry without violating the property.
    const bool looks_true = other == Property::kLeaderCompleteness &&
                            last_decided(passage.played, passage.span.to, loses_disk);
    if (choices.size() < kProperties && !looks_true &&
        !breaks(passage.played, {{}, passage.span.to}, other) && !follows)
      choices.push_back(
          {breach_words(other), phrase("This promise still holds: {1}", promise(other))});
  }
  asker.shuffle(choices);
  choices.push_back(
      {phrase("Nothing goes wrong"),
       phrase("Raft keeps its promises only if all its rules and assumptions hold.")});
  asker.add(Topic::kViolation, worth, phrase("What goes wrong next?"), std::move(choices));
}

std::optional<Property> property_named_by(const lesson::Choice& choice) {
  const std::string text = lesson::plain(choice.text);
  for (const check::PropertyWords& row : check::kPropertyTable) {
    if (text == breach_words(row.property).text() || text == promise_words(row.property).text())
      return row.property;
  }
  return std::nullopt;
}

}  // namespace

void ask_about_a_violation(Asker& asker) {
  const Passage& passage = asker.passage();
  const Played& played = passage.played;
  const std::vector<const Breach*> all = breaches_in(played, passage.span);
  if (all.empty()) return;
  const auto chosen = std::find_if(all.begin(), all.end(), [&played](const Breach* one) {
    return played.plot != nullptr && played.plot->chosen &&
           std::any_of(
               played.plot->points.begin(), played.plot->points.end(),
               [one](const Point& point) { return point.property == one->violation.property; });
  });
  const Breach& breach = chosen != all.end() ? **chosen : *all.front();
  const bool first = chosen != all.end() || &breach == &played.breaches.front();
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  if (first && leaders.size() == 2 && leaders[0]->term == leaders[1]->term &&
      passage.before.leaders().empty() &&
      ask_how_many_win(asker, Topic::kViolation, kClimax, {leaders[0]->id, leaders[1]->id}))
    return;
  const bool asked = breach.newer != 0 && ask_about_stale_read(asker, breach, first ? kClimax : 7);
  // Later violations just follow from the first.
  if (!asked && first) ask_which_property(asker, breach.violation, kClimax);
}

bool is_checked_in_story(const lesson::Predict& question) {
  return lesson::is_checked(question) ||
         std::any_of(
             question.choices.begin(), question.choices.end(),
             [](const lesson::Choice& one) { return one.marked && property_named_by(one); });
}

std::vector<std::string> wrong_properties(const Played& played) {
  std::vector<std::string> errors;
  for (const lesson::Predict* question : lesson::parts_of<lesson::Predict>(played.lesson.steps)) {
    const std::size_t next = question->step + 1;
    const Span span = next < played.parts.size() ? played.span_of(next) : Span{};
    for (const lesson::Choice& choice : question->choices) {
      if (!choice.marked || choice.holds) continue;
      const std::optional<Property> named = property_named_by(choice);
      if (!named || breaks(played, span, *named)) continue;
      errors.push_back(lesson::at_line(played.lesson.file, choice.line,
                                       words::tr("The next step does not violate this check. "
                                                 "Move its end, or remove the question.")));
    }
  }
  return errors;
}

}  // namespace story
