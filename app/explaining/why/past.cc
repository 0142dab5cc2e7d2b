#include "app/explaining/why/past.h"

#include <algorithm>
#include <string>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/decisions/follow.h"

namespace why {
namespace {

using decisions::Needs;
using decisions::Write;

Needs needs_write(ValueKind kind, std::uint64_t owner, std::uint64_t index = 0) {
  return {.written = kind, .owner = owner, .index = index};
}

// A crash and a start write everything, but they put nothing new into a log.
bool only_keeps(const Decision& decision) {
  return decision.write_of(ValueKind::kRunning) != nullptr && decision.id.event > 0;
}

raft::EntryPtr entry_in(const Decision& decision, std::uint64_t index) {
  for (const raft::EntryPtr& entry : decision.entries) {
    if (entry && entry->index.value == index) return entry;
  }
  return nullptr;
}

}  // namespace

bool sets(const Write& write, const Value& value) {
  const auto covers = [](std::uint64_t written, std::uint64_t asked) {
    return written == asked || (written == 0 && asked <= sim::kMaxNodes);
  };
  // A command for the whole network is for the clients' links, too.
  const bool is_for_all =
      write.value.owner == 0 && write.value.which == 0 && write.value.kind == ValueKind::kQuality;
  return write.value.kind == value.kind && (is_for_all || (covers(write.value.owner, value.owner) &&
                                                           covers(write.value.which, value.which)));
}

Written Past::last_write(const Value& value) const {
  Written found;
  Needs needs = needs_write(value.kind, value.owner);
  if (value.kind == ValueKind::kMessage) needs.message = value.which;
  if (value.kind >= ValueKind::kRequest && value.kind <= ValueKind::kAnswer)
    needs.request = value.which;
  found.by = reader_->latest(now_, needs, [&](const Decision& one) {
    for (const Write& write : one.writes) {
      if (sets(write, value)) found.write = &write;
    }
    return found.write != nullptr;
  });
  return found;
}

Written Past::last_change(const Value& value) const {
  Written change = last_write(value);
  // Entries can be replaced while the last index stays.
  while (change && (value.kind != ValueKind::kLog || only_keeps(*change.by))) {
    const Written earlier = before(*change.by).last_write(value);
    if (!earlier || earlier.now() != change.now()) break;
    // A vote and a role begin anew in each term, unless a follower simply stays one.
    const bool is_anew = change.now() != 0 && !only_keeps(*change.by) &&
                         (value.kind == ValueKind::kVote || value.kind == ValueKind::kRole) &&
                         change.by->write_of(ValueKind::kTerm) != nullptr;
    if (is_anew) break;
    change = earlier;
  }
  return change;
}

Written Past::reaching(ValueKind kind, raft::NodeId node, std::uint64_t index) const {
  Written found;
  found.by = reader_->latest(now_, needs_write(kind, node.value, index), [&](const Decision& one) {
    found.write = one.who.node == node && !only_keeps(one) ? one.write_of(kind) : nullptr;
    return found.write != nullptr && found.write->indexes.has(index);
  });
  return found.by != nullptr ? found : Written();
}

Cell Past::cell(raft::NodeId node, std::uint64_t index) const {
  Cell found;
  raft::Term kept;  // the last term that a later crash has left; 0: there was none
  found.by = reader_->latest(
      now_, needs_write(ValueKind::kLog, node.value, index), [&](const Decision& one) {
        const Write* log = one.who.node == node ? one.write_of(ValueKind::kLog) : nullptr;
        if (log == nullptr || !log->indexes.has(index)) return false;
        found.is_filled = log->now >= index;
        if (only_keeps(one) && found.is_filled) {
          if (one.seen.last_term.value != 0) kept = one.seen.last_term;
          return false;
        }
        found.entry = entry_in(one, index);
        // A crash brings back an older entry if the disk had not stored its replacement.
        return kept.value == 0 || (found.entry ? found.entry->term <= kept : found.is_filled);
      });
  if (found.by == nullptr) return {};
  // A restart only finds that the crash has lost the entry.
  if (!found.is_filled && only_keeps(*found.by)) {
    const Cell earlier = before(*found.by).cell(node, index);
    if (!earlier.is_filled) return earlier;
  }
  return found;
}

Cell Past::last_copy(analysis::EntryId entry, raft::NodeId node) const {
  const auto is_it = [entry](const raft::Entry& one) {
    return one.index == entry.index && (entry.term.value == 0 || one.term == entry.term);
  };
  return last_entry(ValueKind::kLog, node, is_it, entry.index.value);
}

Cell Past::last_copy(const sim::RequestView& request, std::uint64_t index) const {
  const auto is_it = [&](const raft::Entry& one) { return decisions::is_entry_of(one, request); };
  return last_entry(ValueKind::kLog, {}, is_it, index);
}

Cell Past::source_entry(const EntryFits& fits) const {
  const Cell applied = last_entry(ValueKind::kApplied, {}, fits);
  return applied.entry ? applied : last_entry(ValueKind::kLog, {}, fits);
}

Cell Past::last_entry(ValueKind kind, raft::NodeId node, const EntryFits& fits,
                      std::uint64_t index) const {
  Cell found;
  found.by = reader_->latest(now_, needs_write(kind, node.value, index), [&](const Decision& one) {
    if ((node != raft::kNoNode && one.who.node != node) || !one.write_of(kind)) return false;
    for (const raft::EntryPtr& entry : one.entries) {
      if (entry && fits(*entry)) found = {nullptr, entry, true};
    }
    return found.is_filled;
  });
  return found;
}

std::vector<const Decision*> Past::settings(raft::NodeId node, std::string_view options) const {
  std::vector<const Decision*> found;
  while (!options.empty()) {
    const std::string_view name = options.substr(0, options.find(' '));
    options.remove_prefix(std::min(options.size(), name.size() + 1));
    const auto names_it = [&](const Decision& one) {
      const auto* set = one.command ? std::get_if<sim::SetOption>(one.command.get()) : nullptr;
      return set != nullptr && set->key == name &&
             (set->node == raft::kNoNode || set->node == node);
    };
    if (const Decision* set =
            reader_->latest(now_, needs_write(ValueKind::kOption, node.value), names_it))
      found.push_back(set);
  }
  return found;
}

std::vector<const Decision*> Past::blockers(ValueKind kind, raft::NodeId node,
                                            std::uint64_t since) const {
  constexpr std::size_t kMost = 8;
  std::vector<const Decision*> found;
  const auto is_new = [&](const Decision& one) {
    const decisions::Effect& effect = one.effect();
    const bool blocks =
        (effect.blocks.has_any(kind) && (node == raft::kNoNode || one.who.node == node)) ||
        (effect.blocks_at_peer.has_any(kind) && one.peer == node);
    return blocks && std::none_of(found.begin(), found.end(), [&](const Decision* known) {
             return known->rule == one.rule && known->who == one.who;
           });
  };
  for (decisions::Id end = now_; found.size() < kMost; end = found.back()->id) {
    const Decision* next =
        reader_->latest(end, {.blocked = kind, .owner = node.value}, is_new, since);
    if (next == nullptr) break;
    found.push_back(next);
  }
  return found;
}

const Decision* Past::last_loss(sim::Endpoint from, sim::Endpoint to, std::uint64_t since) const {
  const auto is_on_link = [&](const Decision& one) {
    return one.letter.from == from && one.letter.to == to && is_loss(one);
  };
  const Needs needs{.blocked = ValueKind::kMessage};
  const Decision* last = reader_->latest(now_, needs, is_on_link, since);
  if (last == nullptr || !analysis::is_heartbeat_type(last->letter.type)) return last;
  const auto carries = [&](const Decision& one) {
    return is_on_link(one) && !analysis::is_heartbeat_type(one.letter.type);
  };
  // Heartbeats may have been lost for very long, so the search stays near.
  const std::uint64_t near = last->id.event - std::min(last->id.event, decisions::kSegmentEvents);
  const Decision* earlier = reader_->latest(last->id, needs, carries, std::max(since, near));
  return earlier != nullptr ? earlier : last;
}

bool Past::runs(raft::NodeId node) const {
  return number(ValueKind::kRunning, node) == static_cast<std::uint64_t>(sim::NodeState::kUp);
}

bool Past::leads(raft::NodeId node) const {
  return number(ValueKind::kRole, node) == static_cast<std::uint64_t>(raft::Role::kLeader);
}

}  // namespace why
