// Which values a user's command writes.
#include <algorithm>
#include <variant>

#include "app/simulation/decisions/recorder.h"

namespace decisions {
namespace {

Write link_write(ValueKind kind, sim::Endpoint from, sim::Endpoint to, bool now) {
  return {{kind, end_number(from), end_number(to)}, now};
}

// A view has only the links between nodes, so those of clients are taken from the command.
class CommandWrites {
 public:
  using Writes = std::vector<Write>;
  using enum ValueKind;

  Writes operator()(const sim::Cut& cut) const { return link(kCut, cut, true, cut.both); }
  Writes operator()(const sim::Mend& mend) const { return link(kCut, mend, false, mend.both); }
  Writes operator()(const sim::Hold& hold) const { return link(kHeld, hold, true); }
  Writes operator()(const sim::Release& release) const { return link(kHeld, release, false); }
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

 private:
  template <class Ends>
  static Writes link(ValueKind kind, const Ends& ends, bool now, bool both = false) {
    if (ends.from.client == 0 && ends.to.client == 0) return {};
    Writes writes{link_write(kind, ends.from, ends.to, now)};
    if (both) writes.push_back(link_write(kind, ends.to, ends.from, now));
    return writes;
  }
};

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
  // These commands add no node, so both views have the same links.
  for (std::size_t i = 0; i < std::min(before.links.size(), after.links.size()); ++i) {
    const sim::LinkView &old = before.links[i], &link = after.links[i];
    if (old.cut != link.cut)
      writes.push_back(link_write(ValueKind::kCut, link.from, link.to, link.cut));
    if (old.held != link.held)
      writes.push_back(link_write(ValueKind::kHeld, link.from, link.to, link.held));
  }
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
