// Tells a violation, which is the climax of a draft.
#include <set>

#include "app/teaching/story/command_words.h"
#include "app/teaching/story/point.h"
#include "app/teaching/story/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

Phrase staleness_words(const sim::RequestView& newer) {
  if (!sim::is_read(newer.request.operation))
    return phrase("But “{1}” had succeeded before the read began.", request_name(newer));
  return phrase("But an earlier read had already returned a newer value.");
}

// Empty unless just one mistake is on.
Phrase broken_rule_words(const sim::ClusterView& view) {
  std::set<raft::Mistake> on;
  for (const sim::NodeView& node : view.nodes) {
    for (const raft::Mistake mistake : node.mistakes.list()) on.insert(mistake);
  }
  if (on.size() != 1) return {};
  return phrase("The mistake: {1}.", Phrase::of_key(std::string(raft::mistake_rule(*on.begin()))));
}

}  // namespace

bool is_stale_read(const Passage& passage, const Headline& violation) {
  return violation.newer != 0 &&
         passage.request_of(violation)->request.operation == sim::Operation::kGet;
}

Point violation_point(const Passage& passage, const Headline& violation) {
  const Phrase property = Phrase::of_key(std::string(check::words_of(violation.property).title));
  Point point{.title = phrase("“{1}” is violated", property), .focus = plain_focus()};
  const sim::RequestView* request = passage.request_of(violation);
  if (request == nullptr) {
    point.text = as_sentence(Phrase::as_is(violation.fact.text));
    if (!passage.has_had(News::kViolation))
      point.text = then(point.text, broken_rule_words(passage.after.view));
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
  return point;
}

}  // namespace story
