// Tells a violation, which is the climax of a draft.
#include <algorithm>
#include <utility>

#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

Phrase staleness_words(const sim::RequestView& newer) {
  if (!sim::is_read(newer.request.operation))
    return phrase("But “{1}” had succeeded before the read began.", request_name(newer));
  return phrase("But an earlier read had already returned a newer value.");
}

// Empty unless the run's first violation needs just one mistake.
Phrase broken_rule_words(Played& played) {
  const std::vector<raft::Mistake> needed = blame_of(played).mistakes.list();
  if (needed.size() != 1) return {};
  return phrase("The mistake: {1}.",
                Phrase::of_key(std::string(raft::mistake_rule(needed.front()))));
}

}  // namespace

std::vector<raft::NodeId> twin_leaders(const Passage& passage, const Headline& violation) {
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  const bool twins = violation.property == check::Property::kVoteOnce && leaders.size() == 2 &&
                     leaders.front()->term == leaders.back()->term;
  if (!twins) return {};
  return {std::min(leaders.front()->id, leaders.back()->id),
          std::max(leaders.front()->id, leaders.back()->id)};
}

const Headline* chosen_violation(const Passage& passage) {
  const Plot* plot = passage.played.plot.get();
  if (plot == nullptr || !plot->chosen) return nullptr;
  for (const Point& point : plot->points) {
    if (!passage.span.has(point.seen)) continue;
    for (const Headline* one : passage.all(News::kViolation)) {
      // The step about a second vote tells the two leaders, too.
      if (one->property == point.property || !twin_leaders(passage, *one).empty()) return one;
    }
  }
  return nullptr;
}

bool is_stale_read(const Passage& passage, const Headline& violation) {
  return violation.newer != 0 &&
         passage.request_of(violation)->request.operation == sim::Operation::kGet;
}

StepWords violation_step(const Passage& passage, const Headline& violation) {
  const Phrase property = Phrase::of_key(std::string(check::words_of(violation.property).title));
  StepWords point{.title = phrase("“{1}” is violated", property), .focus = plain_focus()};
  const sim::RequestView* request = passage.request_of(violation);
  if (request == nullptr) {
    point.text = as_sentence(Phrase::as_is(violation.fact.text));
    if (const auto twins = twin_leaders(passage, violation); !twins.empty()) {
      point.title = phrase("Both {1} and {2} lead term {3}", twins.front(), twins.back(),
                           passage.after.leaders().front()->term);
      point.text = then(point.text, phrase("So each of them counts a majority."));
      return point;
    }
    if (&violation == passage.played.chronicle.first_violation())
      point.text = then(point.text, broken_rule_words(passage.played));
    return point;
  }
  point.focus = plain_focus(request->answered) + ", panel clients, panel store";
  for (const Headline* one : passage.all(News::kRequest)) {
    if (passage.request_of(*one) == request) point.tells.push_back(one);
  }
  if (!is_stale_read(passage, violation)) {
    point.text =
        then(outcome_words(*request), phrase("No order of the requests explains this answer."));
    return point;
  }
  point.title = phrase("“{1}” returns a stale value", request_name(*request));
  const raft::NodeId reader = local_reader(passage, *request);
  const auto newer = static_cast<std::size_t>(violation.newer - 1);
  point.text =
      then(reader == raft::kNoNode
               ? outcome_words(*request)
               : phrase("{1} answers from its own store, without asking a majority.", reader),
           staleness_words(passage.after.view.requests[newer]));
  point.text = then(read_kind_words(*request), point.text);
  return point;
}

}  // namespace story
