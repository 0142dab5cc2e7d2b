// Reads a node's log for a picture. A log may be very long, so it looks at few entries.
#include <algorithm>
#include <utility>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/shortened.h"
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
// A mistake can put terms out of order, so a class sees the newest entries read one by one.
constexpr LogReading kClassReading{.singly = 64, .most_stretches = 64};

bool look_alike(const Stretch& one, const Stretch& other) {
  return one.term == other.term && one.state == other.state;
}

// Returns the stretch that ends with `last`. Terms never decrease along a log, so a binary search
// finds its start.
Stretch stretch_up_to(const sim::NodeView& node, std::uint64_t last, const sim::NodeView* leader) {
  Stretch stretch = entry_look(node, last, leader);
  std::uint64_t before = node.first.value - 1;
  for (const raft::Index border : {node.commit, node.durable}) {
    if (border.value < last) before = std::max(before, border.value);
  }
  // Most stretches reach back to that border, so the search looks there first.
  for (std::uint64_t middle = before + 1; before + 1 < stretch.first;
       middle = before + (stretch.first - before) / 2)
    (look_alike(stretch, entry_look(node, middle, leader)) ? stretch.first : before) = middle;
  return stretch;
}

std::vector<Stretch> stretches_of(const sim::NodeView& node, const sim::NodeView* leader,
                                  LogReading reading) {
  std::vector<Stretch> stretches;
  for (std::uint64_t last = node.last.value; last >= node.first.value;
       last = stretches.back().first - 1) {
    const bool singly = node.last.value - last < reading.singly;
    Stretch next = singly ? entry_look(node, last, leader) : stretch_up_to(node, last, leader);
    if (!singly && --reading.most_stretches == 0 && next.first > node.first.value)
      next = {node.first.value,
              last,
              {},
              next.state == EntryState::kCommitted ? next.state : EntryState::kUntold};
    if (!stretches.empty() && look_alike(stretches.back(), next)) {
      stretches.back().first = next.first;
    } else {
      stretches.push_back(next);
    }
  }
  std::reverse(stretches.begin(), stretches.end());
  return stretches;
}

// Gives an entry a stretch of its own, because the search has not found its term.
void correct_stretches(const Stretch& entry, std::vector<Stretch>& stretches) {
  auto place = std::find_if(stretches.begin(), stretches.end(),
                            [&entry](const Stretch& one) { return one.last >= entry.first; });
  const Stretch whole = std::exchange(*place, entry);
  if (entry.last < whole.last)
    place = stretches.insert(place + 1, {entry.last + 1, whole.last, whole.term, whole.state}) - 1;
  if (whole.first < entry.first)
    stretches.insert(place, {whole.first, entry.first - 1, whole.term, whole.state});
}

// Gives each log its command at this index, which `text_of` words. Returns the last of them.
template <class TextOf>
std::optional<std::string> add_commands_at(const sim::ClusterView& view, std::uint64_t index,
                                           picture::Content& content, const TextOf& text_of) {
  // Most logs are alike, so an entry is read again only if it differs from the one before.
  raft::EntryPtr read;
  std::optional<std::string> command;
  for (picture::Node& out : content.nodes) {
    const Stretch* stretch = out.log ? out.log->stretch_at(index) : nullptr;
    if (stretch == nullptr || out.log->commands.contains(index)) continue;
    const sim::NodeView& node = *view.node(out.id);
    const raft::EntryPtr entry = entry_of(node, index);
    if (entry == nullptr) continue;
    if (entry->term != stretch->term)
      correct_stretches(entry_look(node, index, view.node(view.leader)), out.log->stretches);
    // A trace may tell an entry's term, but not its command.
    if (entry->data.empty() && node.unknown.disk) continue;
    if (read == nullptr || (read != entry && *read != *entry)) {
      read = entry;
      command = text_of(*entry);
    }
    if (command) out.log->commands.emplace_hint(out.log->commands.begin(), index, *command);
  }
  return command;
}

// Returns what a write does to its key, without its values. Returns "" for other commands.
std::string key_and_deed(const kv::Command& command) {
  const std::string key = characters::shortened(command.key, 3 * kSpokenText);
  if (command.op == kv::Op::kPut) return words::tr("write {1}", key);
  if (command.op == kv::Op::kAppend) return words::tr("add to {1}", key);
  return command.op == kv::Op::kCas ? words::tr("swap {1}", key) : "";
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

std::string cell_command(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal) {
    const std::string label = words::entry_label(entry);
    return label.starts_with("~n") ? words::tr("learner {1}", label.substr(1)) : label;
  }
  if (entry.data.empty()) return "";
  const Result<kv::Command> command = kv::decode(entry.data);
  if (!command) return words::entry_label(entry);
  if (command->op == kv::Op::kPut) return words::value_label(command->key, command->value);
  if (command->op != kv::Op::kAppend && command->op != kv::Op::kCas)
    return words::entry_label(entry);
  // The clients in the background make up values that tell a reader nothing.
  if (command->client >= sim::kFirstWorkloadClient) return key_and_deed(*command);
  if (command->op == kv::Op::kAppend) return words::entry_label(entry);
  return words::tr("{1} if {2}", words::value_label(command->key, command->value),
                   command->expect ? words::value_label(command->key, *command->expect)
                                   : words::tr("no {1}", characters::shortened(command->key, 40)));
}

std::optional<std::string> short_cell_command(const raft::Entry& entry, std::size_t most_columns) {
  const std::string whole = cell_command(entry);
  if (whole.empty()) return "";
  if (is_drawn(entry, whole)) return std::nullopt;
  if (is_compaction(entry)) return words::tr("compact");
  std::string text = if_short(whole, most_columns);
  if (text.empty() && entry.type == raft::EntryType::kNormal) {
    const Result<kv::Command> command = kv::decode(entry.data);
    if (command && command->op == kv::Op::kCas)
      text = if_short(words::value_label(command->key, command->value) + "?", most_columns);
    if (command && text.empty()) text = if_short(key_and_deed(*command), most_columns);
  }
  // A batch is named only by its first command.
  if (text.empty() || text.ends_with("…")) return std::nullopt;
  return text;
}

Stretch entry_look(const sim::NodeView& node, std::uint64_t index, const sim::NodeView* leader) {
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

picture::Log read_log(const sim::ClusterView& view, const sim::NodeView& node, LogReading reading) {
  picture::Log log{.last = node.last.value};
  if (node.snapshot_index.value > 0) {
    log.compacted = node.first.value - 1;
    log.snapshot_term = node.snapshot_term;
  }
  log.stretches = stretches_of(node, view.node(view.leader), reading);
  return log;
}

std::optional<picture::Log> log_of(const sim::ClusterView& view, const sim::NodeView& node,
                                   const Subject& subject) {
  if (node.unknown.last) return std::nullopt;
  picture::Log log = read_log(view, node, kClassReading);
  if (node.snapshot_index.value > 0 && !subject.is_free_play())
    log.snapshot_values = snapshot_values_of(node);
  return log;
}

void add_skipped(const sim::NodeView& node, const Marks& marks, picture::Log& log) {
  for (const explain::RepeatedEntry& entry : marks.repeats) {
    if (explain::has_skipped(node, entry)) log.skipped.push_back(entry.index.value);
  }
}

void add_whole_commands(const sim::ClusterView& view, const std::vector<std::uint64_t>& entries,
                        picture::Content& content) {
  for (const std::uint64_t index : entries) add_commands_at(view, index, content, cell_command);
}

void add_commands(const sim::ClusterView& view, picture::Content& content) {
  if (!content.commands) return;
  const bool has_newest =
      std::any_of(content.nodes.begin(), content.nodes.end(),
                  [](const auto& node) { return node.log && !node.log->commands.empty(); });
  const auto add = [&](std::uint64_t index, std::size_t most_columns) {
    const auto text_of = [most_columns](const raft::Entry& entry) {
      return short_cell_command(entry, most_columns);
    };
    return characters::columns_of(add_commands_at(view, index, content, text_of).value_or(""));
  };
  std::size_t letters = has_newest ? kLettersInRow : 0;
  for (std::uint64_t index = picture::last_index_of(content); index > 0 && letters < kLettersInRow;
       --index)
    letters += 2 + std::max<std::size_t>(3, add(index, kShortText));
  for (const std::uint64_t index : picture::spoken_entries(content)) add(index, kSpokenText);
  for (const std::uint64_t index : picture::helpful_entries(content)) add(index, kShortText);
}

}  // namespace presenting
