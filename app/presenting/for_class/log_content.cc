// Reads a node's log for the class picture. A log may be very long, so it looks at few entries.
#include <algorithm>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"
#include "kv/command.h"

namespace presenting {
namespace {

using picture::EntryState;
using picture::Stretch;

// Apart from those that matter most, only the newest entries can have room for their commands. This
// is how many letters the widest logs hold, if each cell takes two more than its command.
constexpr std::size_t kLettersInRow = 72;
// A command that the words speak of may be this long.
constexpr std::size_t kSpokenText = 32;
// A mistake can put terms out of order, so the newest entries are read one by one.
constexpr std::uint64_t kReadSingly = 64;

Stretch look_of(const sim::NodeView& node, std::uint64_t index, const sim::NodeView* leader) {
  using enum scene::CellState;
  const scene::CellView cell = scene::cell_view(node, index, leader);
  Stretch look{index, index, cell.term, EntryState::kUntold};
  if (cell.state == kCommitted || cell.state == kApplied) {
    look.state = EntryState::kCommitted;
  } else if (cell.doomed) {
    look.state = EntryState::kDoomed;
  } else if (cell.state != kHeld && cell.state != kMissing && !node.unknown.durable) {
    look.state = index <= node.durable.value ? EntryState::kStored : EntryState::kUnsynced;
  }
  return look;
}

bool look_alike(const Stretch& one, const Stretch& other) {
  return one.term == other.term && one.state == other.state;
}

std::vector<Stretch> stretches_of(const sim::NodeView& node, const sim::NodeView* leader) {
  std::vector<Stretch> stretches;
  const std::uint64_t last = node.last.value, old = last - std::min(last, kReadSingly);
  for (std::uint64_t index = node.first.value; index <= last; index = stretches.back().last + 1) {
    Stretch next = look_of(node, index, leader);
    for (std::uint64_t beyond = old + 1; next.last + 1 < beyond;) {
      const std::uint64_t middle = next.last + (beyond - next.last) / 2;
      (look_alike(next, look_of(node, middle, leader)) ? next.last : beyond) = middle;
    }
    if (!stretches.empty() && look_alike(stretches.back(), next)) {
      stretches.back().last = next.last;
    } else {
      stretches.push_back(next);
    }
  }
  return stretches;
}

bool is_compaction(const raft::Entry& entry) {
  // It has neither key nor value, so a longer entry need not be read.
  constexpr std::size_t kLongest = 64;
  if (entry.type != raft::EntryType::kNormal || entry.data.size() > kLongest) return false;
  const Result<kv::Command> command = kv::decode(entry.data);
  return command && command->op == kv::Op::kCompact;
}

// `boot` makes up a command for each drawn entry.
bool is_drawn(const raft::Entry& entry, const std::string& label) {
  return label == "k" + std::to_string(entry.index.value) + "=t" + std::to_string(entry.term.value);
}

// A snapshot holds the store as it was at its index. That is known only if no later entry is
// applied that could have changed it.
std::string snapshot_values_of(const sim::NodeView& node) {
  constexpr std::size_t kMostRows = 3;
  constexpr std::uint64_t kMostLater = 4;
  if (node.unknown.store || node.unknown.applied || node.rows->size() > kMostRows ||
      node.applied < node.snapshot_index ||
      node.applied.value > node.snapshot_index.value + kMostLater)
    return "";
  for (std::uint64_t index = node.first.value; index <= node.applied.value; ++index) {
    const raft::EntryPtr entry = entry_of(node, index);
    if (entry == nullptr) return "";
    if (entry->data.empty() || entry->type != raft::EntryType::kNormal) continue;
    if (!is_compaction(*entry)) return "";
  }
  std::string values;
  for (const auto& [key, row] : *node.rows) {
    const std::string value = if_short(key + "=" + row.value);
    if (value.empty()) return "";
    values += (values.empty() ? "" : " ") + value;
  }
  return values;
}

}  // namespace

std::optional<std::string> command_of(const raft::Entry& entry, std::size_t most_columns) {
  if (entry.type == raft::EntryType::kNormal && entry.data.empty()) return "";
  std::string label = words::entry_label(entry);
  if (is_drawn(entry, label)) return std::nullopt;
  if (is_compaction(entry)) return words::tr("compact");
  // Only the console writes a learner as "~n4".
  if (label.starts_with("~n") && entry.type != raft::EntryType::kNormal)
    label = words::tr("learner {1}", label.substr(1));
  label = if_short(label, most_columns);
  // A batch is named only by its first command.
  if (label.empty() || label.ends_with("…")) return std::nullopt;
  return label;
}

raft::EntryPtr entry_of(const sim::NodeView& node, std::uint64_t index) {
  return analysis::entry_at(node, {index});
}

bool has_drawn_logs(const sim::ClusterView& view) {
  constexpr std::uint64_t kMostEntries = 24;
  constexpr std::size_t kMostBytes = 64;
  const auto is_long = [](const sim::NodeView& node) { return node.last.value > kMostEntries; };
  // What was drawn comes before all that clients have written.
  const auto begins_drawn = [](const sim::NodeView& node) {
    for (std::uint64_t index = node.first.value; index <= node.last.value; ++index) {
      const raft::EntryPtr entry = entry_of(node, index);
      if (entry != nullptr && !entry->data.empty())
        return entry->data.size() <= kMostBytes && is_drawn(*entry, words::entry_label(*entry));
    }
    return false;
  };
  return std::none_of(view.nodes.begin(), view.nodes.end(), is_long) &&
         std::any_of(view.nodes.begin(), view.nodes.end(), begins_drawn);
}

std::optional<picture::Log> log_of(const sim::ClusterView& view, const sim::NodeView& node,
                                   const Subject& subject) {
  if (node.unknown.last) return std::nullopt;
  picture::Log log{.last = node.last.value};
  if (node.snapshot_index.value > 0) {
    log.compacted = node.first.value - 1;
    log.snapshot_term = node.snapshot_term;
    if (!subject.is_free_play()) log.snapshot_values = snapshot_values_of(node);
  }
  log.stretches = stretches_of(node, view.node(view.leader));
  return log;
}

void add_commands(const sim::ClusterView& view, picture::Content& content) {
  if (!content.commands) return;
  const bool has_newest =
      std::any_of(content.nodes.begin(), content.nodes.end(),
                  [](const auto& node) { return node.log && !node.log->commands.empty(); });
  const auto add = [&](std::uint64_t index, std::size_t most_columns) {
    // Most logs are alike, so an entry is read again only if it differs from the one before.
    raft::EntryPtr read;
    std::optional<std::string> command;
    for (picture::Node& out : content.nodes) {
      if (!out.log || out.log->commands.contains(index)) continue;
      const sim::NodeView& node = *view.node(out.id);
      const raft::EntryPtr entry = entry_of(node, index);
      // A trace may tell an entry's term, but not its command.
      if (entry == nullptr || (entry->data.empty() && node.unknown.disk)) continue;
      if (read == nullptr || (read != entry && *read != *entry)) {
        read = entry;
        command = command_of(*entry, most_columns);
      }
      if (command) out.log->commands[index] = *command;
    }
    return command ? characters::columns_of(*command) : 0;
  };
  std::size_t letters = has_newest ? kLettersInRow : 0;
  for (std::uint64_t index = picture::last_index_of(content); index > 0 && letters < kLettersInRow;
       --index)
    letters += 2 + std::max<std::size_t>(3, add(index, kShortText));
  for (const std::uint64_t index : picture::spoken_entries(content)) add(index, kSpokenText);
  for (const std::uint64_t index : picture::helpful_entries(content)) add(index, kShortText);
}

}  // namespace presenting
