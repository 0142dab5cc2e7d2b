// Tells a violation, which is the climax of a draft.
#include <algorithm>
#include <utility>

#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/telling/command_words.h"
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

StepWords violation_moral(const Passage& passage, const Headline& violation) {
  using enum check::Property;
  const auto moral = [](Phrase title, Phrase text) {
    return StepWords{std::move(title), std::move(text), {}, plain_focus()};
  };
  const sim::RequestView* read = passage.request_of(violation);
  if (read != nullptr && read->request.read == sim::ReadMode::kLocal)
    return moral(
        phrase("A local read asks no other node"),
        phrase("A local read is fast, but may be stale. A safe read first asks a majority."));
  if (const Blame blame = blame_of(passage.played); blame.lost_disk && blame.mistakes.empty())
    return moral(disk_moral().first, disk_moral().second);
  if (violation.property == kVoteOnce || violation.property == kElectionSafety)
    return moral(phrase("One leader in a term needs one vote in a term"),
                 phrase("Any two majorities share a node. If each node has only one vote that "
                        "counts, only one candidate can win."));
  if (violation.property == kLeaderCompleteness)
    return moral(phrase("Each new leader must have all committed entries"),
                 phrase("A leader makes the other logs equal to its own. So what it lacks gets "
                        "lost, even if a client was told “done”."));
  if (violation.property == kStateMachineSafety)
    return moral(
        phrase("All nodes must apply the same entries"),
        phrase("Otherwise their stores differ, and an answer depends on which node gives it."));
  if (violation.property == kDurableBeforeAck)
    return moral(
        phrase("A node must store first, and then answer"),
        phrase("The others rely on its answer, and a crash loses what is not on the disk."));
  if (violation.property == kLinearizability)
    return moral(phrase("Clients must see the cluster as one store"),
                 phrase("Each request must take effect once, at some moment between its call and "
                        "its answer."));
  const check::PropertyWords& row = check::words_of(violation.property);
  return moral(phrase("This run has violated “{1}”", Phrase::of_key(std::string(row.title))),
               phrase("The promise was: {1}", Phrase::of_key(std::string(row.sentence))));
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
