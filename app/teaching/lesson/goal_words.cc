#include "app/teaching/lesson/goal_words.h"

#include "app/simulation/scenario/print.h"
#include "app/support/words/phrase.h"
#include "app/teaching/lesson/deed.h"

namespace lesson {
namespace {

using words::phrase;
using words::Phrase;

// Returns an empty phrase for a goal that has no words.
struct GoalTeller {
  Phrase operator()(const auto& /*other*/) const { return {}; }
  Phrase operator()(const scenario::LeaderIs& p) const {
    return p.node == raft::kNoNode ? Phrase() : phrase("{1} is the leader", p.node);
  }
  Phrase operator()(const scenario::IsUp& p) const { return phrase("{1} is up", p.node); }
  Phrase operator()(const scenario::Not& p) const {
    const auto* up = std::get_if<scenario::IsUp>(&p.operand->what);
    return up == nullptr ? Phrase() : phrase("{1} is down", up->node);
  }
  Phrase operator()(const scenario::Converged& /*p*/) const {
    return phrase("all running nodes agree, and no client waits");
  }
  Phrase operator()(const scenario::ResultIs& p) const {
    const bool any_success =
        p.outcome == sim::Outcome::kOk && std::holds_alternative<scenario::AnyOutput>(p.output);
    return any_success ? phrase("the request r{1} succeeds", p.request) : Phrase();
  }
  Phrase operator()(const scenario::IsCommitted& p) const {
    return p.term == raft::Term{} ? phrase("an entry at index {1} is committed", p.index)
                                  : phrase("entry {1} of term {2} is committed", p.index, p.term);
  }
  Phrase operator()(const scenario::DisksAre& p) const {
    if (p.term == raft::Term{} || p.value != 0) return {};
    if (p.comparison == scenario::Comparison::kMore)
      return phrase("a disk holds entry {1} of term {2}", p.index, p.term);
    return p.comparison == scenario::Comparison::kEqual
               ? phrase("no disk holds entry {1} of term {2}", p.index, p.term)
               : Phrase();
  }
  Phrase operator()(const scenario::PeersAre& p) const {
    if (p.comparison != scenario::Comparison::kEqual) return {};
    if (p.value == 0) return phrase("{1} is cut off from all other nodes", p.node);
    return p.value == 1 ? phrase("{1} reaches only one other node", p.node)
                        : phrase("{1} reaches {2} other nodes", p.node, p.value);
  }
};

}  // namespace

std::optional<std::string> goal_words(const scenario::Predicate& goal) {
  const Phrase told =
      std::visit(GoalTeller{}, static_cast<const scenario::AnyPredicate&>(goal.what));
  return told.empty() ? std::nullopt : std::optional(told.text());
}

std::optional<std::string> deed_words(const Goal& goal) {
  const std::optional<sim::Command> deed = deed_of(goal);
  if (!deed) return std::nullopt;
  return phrase("give the command “{1}”", scenario::print(*deed)).text();
}

}  // namespace lesson
