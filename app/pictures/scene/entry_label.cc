#include "app/pictures/scene/entry_label.h"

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

}  // namespace scene
