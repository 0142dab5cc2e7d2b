#include "app/simulation/teller/commands.h"

#include <variant>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"
#include "app/support/words/server_names.h"

namespace words {
namespace {

// Returns a user's text in at most 40 bytes, without control characters.
std::string quotable(const std::string& text) {
  constexpr std::size_t kMost = 40;
  return characters::printable(characters::shortened(text, kMost));
}

std::uint64_t percent(const sim::Ratio& ratio) {
  return (100 * ratio.numerator + ratio.denominator / 2) / ratio.denominator;
}

Phrase end_name(const sim::Endpoint& end) {
  return end == sim::Endpoint{} ? phrase("anyone") : Phrase::as_is(endpoint_name(end));
}

Phrase crash_point(sim::CrashPoint point) {
  switch (point) {
    case sim::CrashPoint::kBeforeSync:
      return phrase("just before its next write is stored");
    case sim::CrashPoint::kAfterSync:
      return phrase("after its next write, before it sends a message");
    case sim::CrashPoint::kMidApply:
      return phrase("while it applies entries");
    case sim::CrashPoint::kSnapshotChunk:
      return phrase("while it receives a snapshot");
    case sim::CrashPoint::kIo:
    case sim::CrashPoint::kNow:
      break;
  }
  return phrase("while it writes to its disk");
}

Phrase disk_sentence(const sim::DiskFault& fault) {
  switch (fault.kind) {
    case sim::DiskFaultKind::kFull:
      return phrase("The disk of {1} is full from now on", fault.node);
    case sim::DiskFaultKind::kFullAt:
      return phrase("The disk of {1} holds at most {2} bytes from now on", fault.node, fault.bytes);
    case sim::DiskFaultKind::kWriteError:
      return phrase("The disk of {1} is set to fail at a write", fault.node);
    case sim::DiskFaultKind::kSyncError:
      return phrase("The disk of {1} is set to fail at a sync", fault.node);
    case sim::DiskFaultKind::kReadError:
      return phrase("The disk of {1} is set to fail at a read", fault.node);
    case sim::DiskFaultKind::kMisdirect:
      return phrase("The disk of {1} is set to put a write in the wrong place", fault.node);
    case sim::DiskFaultKind::kLie:
      return phrase("The disk of {1} lies from now on: it confirms writes that are not stored",
                    fault.node);
    case sim::DiskFaultKind::kRotLog:
      return phrase("Entry {2} is damaged on the disk of {1}", fault.node, fault.index);
    case sim::DiskFaultKind::kRotVote:
      return phrase("Term and vote are damaged on the disk of {1}", fault.node);
    case sim::DiskFaultKind::kRotKv:
      return phrase("A stored value is damaged on the disk of {1}", fault.node);
    case sim::DiskFaultKind::kOk:
      break;
  }
  return phrase("The disk of {1} works normally again", fault.node);
}

std::string way(const sim::Endpoint& from, const sim::Endpoint& to, bool both) {
  return endpoint_name(from) + (both ? "–" : "→") + endpoint_name(to);
}

// True for `cut n3 *` and `mend n3 *`.
template <class Command>
bool names_all_links(const Command& command) {
  return command.both && command.from.node != raft::kNoNode && command.to == sim::Endpoint{};
}

Phrase cut_words(const sim::Cut& cut) {
  if (names_all_links(cut))
    return phrase("The links between {1} and the other nodes are cut", cut.from.node);
  if (!cut.both && cut.from == sim::Endpoint{} && cut.to.node != raft::kNoNode)
    return phrase("All links to {1} are cut", cut.to.node);
  if (!cut.both && cut.to == sim::Endpoint{} && cut.from.node != raft::kNoNode)
    return phrase("All links from {1} are cut", cut.from.node);
  return phrase("The link {1} is cut", way(cut.from, cut.to, cut.both));
}

// Returns empty words for a command that has none of its own.
struct CommandTeller {
  CommandWords operator()(const auto& /*other*/) const { return {}; }
  CommandWords operator()(const sim::Campaign& c) const {
    return {phrase("{1} is told to start an election", c.node)};
  }
  CommandWords operator()(const sim::Transfer& c) const {
    return {phrase("A handover to {1} is requested", c.node),
            phrase("The leader is asked to hand over to {1}", c.node)};
  }
  CommandWords operator()(const sim::ForgetLeader& c) const {
    return {phrase("{1} is told to forget its leader", c.node)};
  }
  CommandWords operator()(const sim::Change& c) const {
    return {phrase("A change of members is requested"),
            phrase("The leader is asked to {1}", change_words(c.change))};
  }
  CommandWords operator()(const sim::Compact& /*c*/) const {
    return {phrase("A compaction is requested")};
  }
  CommandWords operator()(const sim::Crash& c) const {
    if (c.at == sim::CrashPoint::kNow) return {};
    return {phrase("{1} is set to crash", c.node),
            phrase("{1} is set to crash {2}", c.node, crash_point(c.at))};
  }
  CommandWords operator()(const sim::Sync& c) const {
    return {phrase("A write finishes"), phrase("The disk of {1} finishes a write", c.node)};
  }
  CommandWords operator()(const sim::SetClock& c) const {
    return {phrase("The clock of {1} changes", c.node),
            percent(c.rate) == 100 ? phrase("The clock of {1} runs at normal speed", c.node)
                                   : phrase("The clock of {1} runs at {2} % of normal speed",
                                            c.node, percent(c.rate))};
  }
  CommandWords operator()(const sim::Partition& c) const { return {parts_words(c.groups)}; }
  CommandWords operator()(const sim::LinksOnly& c) const {
    Phrase links;
    for (const auto& [a, b] : c.links) links = with_item(links, Phrase::as_is(way({a}, {b}, true)));
    return {links.empty() ? phrase("All links are cut")
                          : phrase("All links are cut but {1}", links)};
  }
  CommandWords operator()(const sim::Cut& c) const { return {cut_words(c)}; }
  CommandWords operator()(const sim::Mend& c) const {
    if (names_all_links(c))
      return {phrase("The links between {1} and the other nodes are restored", c.from.node)};
    return {phrase("The link {1} is restored", way(c.from, c.to, c.both))};
  }
  CommandWords operator()(const sim::Heal& /*c*/) const {
    return {repair_words(analysis::Repair::kRestoredAll)};
  }
  CommandWords operator()(const sim::SetNetwork& c) const {
    return {phrase("The network changes"), phrase("The network is set to “{1}”", c.preset)};
  }
  CommandWords operator()(const sim::SetLink& c) const {
    const Phrase from = end_name(c.from), to = end_name(c.to);
    const auto happens = [](const std::optional<sim::Ratio>& share) {
      return share && percent(*share) > 0;
    };
    if (c.from == sim::Endpoint{} && c.to == sim::Endpoint{} && !happens(c.duplicate)) {
      if (happens(c.loss))
        return {phrase("The network changes"), phrase("From now on, {1} % of all messages get lost",
                                                      percent(c.loss.value_or(sim::Ratio{})))};
      if (c.delay)
        return {phrase("The network changes"), phrase("From now on, messages take up to {1} ticks",
                                                      sim::short_text(c.delay->high))};
    }
    return {phrase("The network changes"),
            happens(c.loss) ? phrase("From now on, {3} % of the messages from {1} to {2} get lost",
                                     from, to, percent(c.loss.value_or(sim::Ratio{})))
            : happens(c.duplicate)
                ? phrase("From now on, {3} % of the messages from {1} to {2} arrive twice", from,
                         to, percent(c.duplicate.value_or(sim::Ratio{})))
            : c.delay ? phrase("From now on, messages from {1} to {2} take up to {3} ticks", from,
                               to, sim::short_text(c.delay->high))
                      : Phrase()};
  }
  CommandWords operator()(const sim::Hold& c) const {
    return {phrase("Messages are held"),
            phrase("Messages from {1} to {2} are held back", end_name(c.from), end_name(c.to))};
  }
  CommandWords operator()(const sim::Release& c) const {
    return {phrase("Messages travel again"),
            phrase("Messages from {1} to {2} are no longer held back", end_name(c.from),
                   end_name(c.to))};
  }
  CommandWords operator()(const sim::Deliver& /*c*/) const {
    return {phrase("A message arrives"), phrase("One message is delivered at once")};
  }
  CommandWords operator()(const sim::Drop& /*c*/) const {
    return {phrase("A message is lost"), phrase("The network loses one message")};
  }
  CommandWords operator()(const sim::Duplicate& /*c*/) const {
    return {phrase("A message is doubled"), phrase("The network makes a copy of one message")};
  }
  CommandWords operator()(const sim::DelayBy& c) const {
    if (c.by >= analysis::kUntilDelivered)
      return {phrase("A message is held"),
              phrase("One message is held until it is delivered by hand")};
    return {phrase("A message is late"),
            c.by == sim::ticks(1)
                ? phrase("One message is delayed by a tick")
                : phrase("One message is delayed by {1} ticks", sim::short_text(c.by))};
  }
  CommandWords operator()(const sim::DiskFault& c) const {
    return {c.kind == sim::DiskFaultKind::kOk ? phrase("The disk of {1} is repaired", c.node)
                                              : phrase("The disk of {1} has a fault", c.node),
            disk_sentence(c)};
  }
  CommandWords operator()(const sim::Workload& c) const {
    if (c.clients == 0) return {phrase("The clients stop"), phrase("The clients stop sending")};
    return {phrase("Clients start"), c.clients == 1
                                         ? phrase("One client keeps sending requests")
                                         : phrase("{1} clients keep sending requests", c.clients)};
  }
  CommandWords operator()(const sim::SetMistake& c) const {
    const std::string name(raft::mistake_name(c.mistake));
    const Phrase rule = Phrase::of_key(std::string(raft::mistake_rule(c.mistake)));
    if (c.node != raft::kNoNode) {
      if (!c.on) return {};
      return {phrase("{1} breaks a rule of Raft", c.node),
              phrase("From now on, {1} makes the mistake {2}", c.node, name),
              phrase("With this mistake, {1}", rule)};
    }
    if (!c.on)
      return {phrase("A mistake is taken out"),
              phrase("No node makes the mistake {1} any more", name)};
    return {phrase("We break a rule of Raft on purpose"),
            phrase("From now on, all nodes make the mistake {1}", name),
            phrase("With this mistake, {1}", rule)};
  }
  CommandWords operator()(const sim::SetTimer& c) const {
    return {phrase("The election timer of {1} is set by hand", c.node)};
  }
  CommandWords operator()(const sim::SetOption& c) const {
    const bool on_everywhere = c.node == raft::kNoNode && c.value == "on";
    if (c.key == "pre-vote" && on_everywhere) {
      return {phrase("Pre-vote is switched on"),
              {},
              phrase("Before a node starts an election, it now asks the others if it could win")};
    }
    if (c.key == "check-quorum" && on_everywhere) {
      return {phrase("Check-quorum is switched on"),
              {},
              phrase("A leader now checks regularly whether a majority still answers it")};
    }
    if (c.key == "equal-timeouts" && on_everywhere) {
      return {phrase("Election timeouts are no longer random"),
              {},
              phrase("Nodes that time out together can split the votes, again and again")};
    }
    if (c.node == raft::kNoNode && c.value == "off") {
      if (c.key == "pre-vote") return {phrase("Pre-vote is switched off")};
      if (c.key == "check-quorum") return {phrase("Check-quorum is switched off")};
      if (c.key == "equal-timeouts")
        return {phrase("Election timeouts are random"),
                {},
                phrase("One node usually times out first, and wins before the others ask")};
    }
    if (c.key == "apply-latency" && c.node == raft::kNoNode) {
      const bool at_once = c.value.find_first_not_of("0.") == std::string::npos;
      return {at_once ? phrase("The nodes now apply entries at once")
                      : phrase("The nodes now apply entries after a delay")};
    }
    if (c.key == "sync-latency" && c.node != raft::kNoNode) {
      return {phrase("The disk of {1} changes its speed", c.node),
              phrase("The disk of {1} now needs {2} ticks for a write", c.node, quotable(c.value))};
    }
    return {phrase("An option changes"),
            c.node == raft::kNoNode
                ? phrase("The option {1} is set to {2}", c.key, quotable(c.value))
                : phrase("On {3}, the option {1} is set to {2}", c.key, quotable(c.value), c.node)};
  }
};

}  // namespace

CommandWords command_words(const sim::Command& command, const std::string& line) {
  CommandWords told = std::visit(CommandTeller{}, static_cast<const sim::AnyCommand&>(command));
  if (told.title.empty())
    return {Phrase::as_is(quotable(line)), phrase("The command “{1}” runs", quotable(line))};
  if (told.deed.empty()) told.deed = told.title;
  return told;
}

Phrase repair_words(analysis::Repair repair) {
  if (repair == analysis::Repair::kRestoredAll) return phrase("The network heals");
  if (repair == analysis::Repair::kRestoredSome) return phrase("A link is restored");
  return repair == analysis::Repair::kReleased ? phrase("Held messages go on")
                                               : phrase("There is nothing to restore");
}

Phrase repair_label(analysis::Repair repair) {
  if (repair == analysis::Repair::kRestoredAll) return phrase("healed");
  if (repair == analysis::Repair::kRestoredSome) return phrase("partly healed");
  return repair == analysis::Repair::kReleased ? phrase("messages released")
                                               : phrase("nothing to heal");
}

Phrase cut_label(const sim::Command& command) {
  if (const auto* cut = std::get_if<sim::Cut>(&command)) {
    const std::string from = short_name(cut->from.node), to = short_name(cut->to.node);
    if (names_all_links(*cut)) return phrase("{1} is cut off", from);
    if (cut->from.node != raft::kNoNode && cut->to.node != raft::kNoNode)
      return cut->both ? phrase("{1} – {2} is cut", from, to)
                       : phrase("{1} → {2} is cut", from, to);
  }
  if (const auto* sides = std::get_if<sim::Partition>(&command);
      sides && sides->groups.size() <= 2) {
    for (const std::vector<raft::NodeId>& group : sides->groups) {
      if (group.size() == 1) return phrase("{1} is cut off", short_name(group.front()));
    }
  }
  return phrase("links cut");
}

Phrase parts_words(const std::vector<std::vector<raft::NodeId>>& parts) {
  if (parts.size() == 1)
    return phrase("The network cuts off {1} from the others", node_list(parts.front()));
  Phrase all;
  for (const std::vector<raft::NodeId>& part : parts)
    all = all.empty() ? node_list(part) : phrase("{1} | {2}", all, node_list(part));
  return phrase("The network is cut into parts: {1}", all);
}

Phrase change_words(const raft::ConfChange& change) {
  if (change.changes.empty()) return phrase("end the joint configuration");
  if (change.changes.size() > 1)
    return phrase("make {1} changes of the members at once", change.changes.size());
  const raft::ConfChangeSingle& one = change.changes.front();
  if (one.type == raft::ConfChangeType::kUpdateNode || one.node == raft::kNoNode)
    return phrase("change the members");
  if (one.type == raft::ConfChangeType::kRemoveNode)
    return phrase("remove {1} from the cluster", one.node);
  return one.type == raft::ConfChangeType::kAddLearner ? phrase("make {1} a learner", one.node)
                                                       : phrase("make {1} a voter", one.node);
}

}  // namespace words
