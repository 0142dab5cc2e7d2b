#include "tests/claims/counts.h"

#include <algorithm>

namespace claims {
namespace {

// One event may change the members, and commit or win with the new ones.
raft::ConfState members_at_fact(const Record& record, const Fact& fact) {
  const Fact* change = record.last(fact.event, fact.event, [&](const Fact& one) {
    return one.id < fact.id && one.node == fact.node && !one.config.voters.empty();
  });
  return change != nullptr ? change->config : record.node(fact.node, fact.event - 1).members;
}

bool has_given(const Record& record, NodeId voter, const Fact& fact) {
  if (voter == fact.node) return true;
  return nullptr != record.last(0, fact.event, [&](const Fact& one) {
    if (one.kind != FactKind::kReceive || one.from.node != voter || one.node != fact.node ||
        one.content == nullptr || one.content->reject || one.content->term != fact.term)
      return false;
    if (fact.kind == FactKind::kRole) return one.message_type == "vote-reply";
    return one.message_type == "append-reply" && one.content->index >= fact.commit;
  });
}

}  // namespace

bool is_true_count(const Said& count, const Record& record, const Fact& fact) {
  const raft::ConfState members = members_at_fact(record, fact);
  // Returns whether the numbers from this place on are a majority, or throws if they are wrong.
  const auto is_majority = [&](const Said& numbers, std::size_t place,
                               const std::vector<NodeId>& voters) {
    const auto given =
        std::ranges::count_if(voters, [&](NodeId id) { return has_given(record, id, fact); });
    if (numbers.number(place + 1) != voters.size() ||
        numbers.number(place) > static_cast<std::uint64_t>(given))
      throw std::logic_error("other numbers");
    return 2 * numbers.number(place) > voters.size();
  };
  if (count.key() == "the only voter")
    return members.voters.size() == 1 && members.outgoing.empty();
  const Said numbers = count.clause(1);
  const bool is_joint = numbers.key() != "{1} of {2} voters";
  if (is_joint == members.outgoing.empty()) return false;
  const bool is_enough = is_joint ? is_majority(numbers, 1, members.outgoing) &&
                                        is_majority(numbers, 3, members.voters)
                                  : is_majority(numbers, 1, members.voters);
  return is_enough == (count.key() != "only {1}");
}

}  // namespace claims
