#include "app/simulation/teller/labels.h"

#include "app/simulation/cluster/command.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"
#include "kv/command.h"
#include "raft/conf_change.h"

namespace words {
namespace {

// The most bytes of a key or value that a label shows. A value may be as large as a mebibyte, and
// labels are drawn in every frame.
constexpr std::size_t kMost = 40;
std::string cut(const std::string& text) { return characters::shortened(text, kMost); }

std::string operation(const kv::Command& command) {
  const std::string key = cut(command.key), value = cut(command.value);
  switch (command.op) {
    case kv::Op::kPut:
      return key + "=" + value;
    case kv::Op::kDelete:
      return "del " + key;
    case kv::Op::kCas:
      return key + ":" + (command.expect ? cut(*command.expect) : "–") + "→" + value;
    case kv::Op::kAppend:
      return key + "+=" + value;
    case kv::Op::kRead:
      return "get " + key;
    case kv::Op::kScan:
      return "scan " + key;
    case kv::Op::kBatch:
      return command.ops.empty() ? "batch" : operation(command.ops.front()) + " …";
    case kv::Op::kCompact:
      return tr("compact to {1}", command.compact_index.value);
  }
  return "";
}

}  // namespace

std::string node_label(raft::NodeId node) {
  return node.value == 0 ? tr("none") : short_name(node);
}

std::string endpoint_name(const sim::Endpoint& endpoint) {
  if (endpoint.client != 0) return "c" + std::to_string(endpoint.client);
  return endpoint.node.value == 0 ? "*" : node_label(endpoint.node);
}

std::string message_words(const sim::MessageView& message) {
  const std::string_view type = message.type;
  const raft::Message* core = message.message;
  if (type == "vote") return tr("asks for a vote");
  if (type == "pre-vote") return tr("asks for a pre-vote");
  if (message.answer_unknown) return std::string(type);
  if (type == "vote-reply" || type == "pre-vote-reply")
    return tr(message.refusal ? "refused" : "granted");
  if (type == "append" && core != nullptr) {
    if (core->entries.empty()) return tr("no entries, commit {1}", core->commit.value);
    const std::string first = std::to_string(core->entries.front()->index.value);
    const std::string last = std::to_string(core->entries.back()->index.value);
    return first == last ? tr("entry {1}", first) : tr("entries {1}–{2}", first, last);
  }
  // A refusal of an older term is about no entry.
  if (type == "append-reply" && message.refusal && (core == nullptr || core->index.value == 0))
    return tr("refused");
  if (type == "append-reply" && core != nullptr) {
    return message.refusal ? tr("refused: entry {1} does not fit", core->index.value)
                           : tr("{1} holds {2}", node_label(core->from), core->index.value);
  }
  if (type == "snapshot" && core != nullptr && core->snapshot != nullptr) {
    return tr("snapshot to {1}", core->snapshot->index.value);
  }
  if (message.snapshot != nullptr) return tr("snapshot to {1}", message.snapshot->index.value);
  if (type == "request" || type == "reply") return message.text;
  return std::string(type);
}

Phrase role_words(const sim::NodeView& node) {
  const Phrase role = Phrase::of_key(std::string(sim::role_name(node.role)));
  switch (node.state) {
    case sim::NodeState::kDown:
      return phrase("down");
    case sim::NodeState::kHalted:
      return phrase("halted");
    case sim::NodeState::kPaused:
      return node.role == sim::RoleName::kFollower ? phrase("paused") : phrase("paused {1}", role);
    case sim::NodeState::kUp:
      break;
  }
  if (node.unknown.role) return phrase("role unknown");
  if (node.role == sim::RoleName::kNone) return phrase("not a member");
  if (node.unknown.running && node.role != sim::RoleName::kFollower)
    return phrase("silent {1}", role);
  return role;
}

std::string role_label(const sim::NodeView& node) { return role_words(node).text(); }

std::string entry_label(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal) {
    const auto change = raft::decode_conf_change(entry.type, entry.data);
    if (!change) return "?";
    if (change->changes.empty()) return "C-new";  // ends a joint configuration (paper §6)
    std::string changes;
    // Write each change as the console does, such as "+n4".
    for (const raft::ConfChangeSingle& one : change->changes)
      changes += (changes.empty() ? "" : " ") + sim::change_text(one).insert(1, "n");
    return changes;
  }
  if (entry.data.empty()) return "no-op";
  const auto command = kv::decode(entry.data);
  return command ? operation(*command) : cut(entry.data);  // an entry from a trace is plain text
}

std::string brief_entry_label(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return entry_label(entry);
  const auto command = kv::decode(entry.data);
  if (!command) return cut(entry.data);
  return command->op == kv::Op::kCompact ? "compact" : operation(*command);
}

std::string value_label(const std::string& key, const std::string& value) {
  return cut(key) + "=" + cut(value);
}

std::string figure_text(std::uint64_t value, sim::Untold untold) {
  if (untold.is_covered()) return "?";
  return untold ? "–" : std::to_string(value);
}

std::string term_text(raft::Term term) {
  return term.value == 0 ? "?" : std::to_string(term.value);
}

std::string grouped(std::uint64_t number) {
  std::string digits = std::to_string(number);
  for (std::size_t i = digits.size(); i > 3;) {
    i -= 3;
    digits.insert(i, " ");
  }
  return digits;
}

}  // namespace words
