// Which values a user's command writes.
#include <algorithm>
#include <variant>

#include "app/simulation/decisions/recorder.h"

namespace decisions {
namespace {

Write link_write(ValueKind kind, sim::Endpoint from, sim::Endpoint to, bool now) {
  return {{kind, end_number(from), end_number(to)}, now};
}

// Cuts and holds are taken from the views instead, because one command can change many links.
class CommandWrites {
 public:
  using Writes = std::vector<Write>;
  using enum ValueKind;

  Writes operator()(const sim::SetLink& set) const {
    return {link_write(kQuality, set.from, set.to, true)};
  }
  Writes operator()(const sim::SetNetwork&) const { return {link_write(kQuality, {}, {}, true)}; }
  Writes operator()(const sim::SetClock& set) const {
    return {{{kClock, set.node.value}, set.rate.numerator != set.rate.denominator}};
  }
  Writes operator()(const sim::SetTimer& set) const { return {{{kTimer, set.node.value}}}; }
  Writes operator()(const sim::Crash& crash) const { return {{{kTrap, crash.node.value}}}; }
  Writes operator()(const sim::DiskFault& fault) const {
    return {{{kDisk, fault.node.value}, static_cast<std::uint64_t>(fault.kind)}};
  }
  Writes operator()(const sim::SetOption& set) const { return {{{kOption, set.node.value}}}; }
  Writes operator()(const sim::SetMistake& set) const {
    return {{{kMistake, set.node.value, static_cast<std::uint64_t>(set.mistake)}, set.on}};
  }
  template <class Other>
  Writes operator()(const Other&) const {
    return {};
  }
};

// A view leaves out a client's link that is neither cut nor held.
sim::LinkView link_in(const sim::ClusterView& view, const sim::LinkView& ends) {
  const auto found = std::find_if(view.links.begin(), view.links.end(), [&ends](const auto& one) {
    return one.from == ends.from && one.to == ends.to;
  });
  return found != view.links.end() ? *found : sim::LinkView{};
}

}  // namespace

bool changes_network(const sim::Command& command) {
  return sim::is_one_of<sim::Partition, sim::LinksOnly, sim::Cut, sim::Mend, sim::Heal, sim::Hold,
                        sim::Release, sim::DelayBy>(command);
}

WorldRule rule_of(const sim::Command& command) {
  using namespace sim;  // NOLINT(google-build-using-namespace): for the names of the commands
  const auto* fault = std::get_if<DiskFault>(&command);
  if (is_one_of<Heal, Mend, Release, Restart, Resume>(command) ||
      (fault != nullptr && fault->kind == DiskFaultKind::kOk))
    return WorldRule::kRepairs;
  if (is_one_of<SetOption, SetNetwork>(command)) return WorldRule::kSetsOption;
  const bool orders = is_one_of<Request, Campaign, Transfer, ForgetLeader, Change, Compact, Sync,
                                SetTimer, Deliver, Workload>(command);
  return orders ? WorldRule::kOrders : WorldRule::kBreaks;
}

std::vector<Write> writes_of(const sim::Command& command) {
  return std::visit(CommandWrites(), static_cast<const sim::AnyCommand&>(command));
}

std::vector<Write> network_writes(const sim::ClusterView& before, const sim::ClusterView& after) {
  std::vector<Write> writes;
  const auto add_if_set = [&writes](const sim::ClusterView& with, const sim::ClusterView& without,
                                    bool now) {
    for (const sim::LinkView& link : with.links) {
      if (link.cut && !link_in(without, link).cut)
        writes.push_back(link_write(ValueKind::kCut, link.from, link.to, now));
      if (link.held && !link_in(without, link).held)
        writes.push_back(link_write(ValueKind::kHeld, link.from, link.to, now));
    }
  };
  add_if_set(after, before, true);
  add_if_set(before, after, false);
  auto old = before.messages.begin();
  for (const sim::MessageView& message : after.messages) {
    while (old != before.messages.end() && old->id < message.id) ++old;
    const bool is_later = old != before.messages.end() && old->id == message.id && old->due &&
                          message.due && *message.due > *old->due;
    if (is_later) writes.push_back({{ValueKind::kMessage, 0, message.id}});
  }
  return writes;
}

}  // namespace decisions
