#include "app/pictures/scene/entry_label.h"

#include <algorithm>

#include "app/simulation/cluster/command.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/tr.h"
#include "kv/command.h"
#include "raft/conf_change.h"

namespace scene {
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
      return words::tr("compact to {1}", command.compact_index.value);
  }
  return "";
}

}  // namespace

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

float label_width(const std::string& label, float size) {
  float width = 0;
  // A Chinese character has three bytes, and is as wide as it is high.
  for (const char byte : label) width += static_cast<unsigned char>(byte) < 0x80 ? 0.6F : 0.35F;
  return width * size;
}

std::string fitted_label(const TextMeasure& measure, const std::string& words, float room,
                         const Style& style) {
  if (is_plain(words) && measure.width_in(words, style) <= room) return words;
  std::size_t value_at = words.find('=');
  if (value_at == std::string::npos || !is_plain(words)) {
    std::string all = shortened(measure, words, room, style);
    if (value_at == std::string::npos || !all.ends_with("…")) return all;
  }
  if (value_at > 0 && words[value_at - 1] == '+') --value_at;
  // A long value leaves room for the start of the key.
  const std::string key = words.substr(0, value_at);
  const float kept = std::min(label_width(key, style.size), 1.2F * style.size) + 1;
  const std::string value = shortened(measure, words.substr(value_at), room - kept, style);
  return shortened(measure, key, room - measure.width_in(value, style), style) + value;
}

}  // namespace scene
