#include "app/explaining/explain/entry_words.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"
#include "kv/command.h"
#include "raft/conf_change.h"

namespace explain {

using words::phrase;
using words::Phrase;

namespace {

// Shortens a value, which may be as large as a mebibyte.
std::string cut(const std::string& text) {
  constexpr std::size_t kMost = 60;
  if (text.size() <= kMost) return text;
  return characters::shortened(text, kMost) + " (" + std::to_string(text.size()) + " B)";
}

// Describes the command in the form of a client's request.
Phrase operation(const kv::Command& command) {
  sim::Request request;
  request.key = cut(command.key);
  request.value = cut(command.value);
  if (command.expect) request.expect = cut(*command.expect);
  const auto as = [&](sim::Operation kind) {
    request.operation = kind;
    return Phrase::as_is(sim::describe(request));
  };
  switch (command.op) {
    case kv::Op::kPut:
      return as(sim::Operation::kPut);
    case kv::Op::kDelete:
      return as(sim::Operation::kDelete);
    case kv::Op::kCas:
      return as(sim::Operation::kCas);
    case kv::Op::kAppend:
      return as(sim::Operation::kAppend);
    case kv::Op::kRead:
      return as(sim::Operation::kGet);
    case kv::Op::kScan:
      return as(sim::Operation::kScan);
    case kv::Op::kBatch:
      return phrase("{1} operations together", command.ops.size());
    case kv::Op::kCompact:
      return phrase("compacts the log through {1}", command.compact_index);
  }
  return {};
}

}  // namespace

Phrase entry_words(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal) {
    const auto change = raft::decode_conf_change(entry.type, entry.data);
    if (!change) return phrase("a change of members that cannot be read");
    if (change->changes.empty()) return phrase("leaves the joint configuration");
    std::string changes;
    for (const raft::ConfChangeSingle& one : change->changes)
      changes += (changes.empty() ? "" : " ") + sim::change_text(one);
    return phrase("changes the members: {1}", changes);
  }
  if (entry.data.empty()) return phrase("no-op: it opens term {1}", entry.term);
  const auto command = kv::decode(entry.data);
  if (!command) return Phrase::as_is(cut(entry.data));  // an entry from a trace is plain text
  const Phrase what = operation(*command);
  if (command->client == 0) return what;
  return phrase("{1}, request {2} of {3}", what, command->sequence,
                "c" + std::to_string(command->client));
}

Phrase holders_words(const sim::ClusterView& view, const raft::Entry& entry) {
  const bool asked = std::any_of(view.nodes.begin(), view.nodes.end(),
                                 [](const auto& node) { return node.unknown.last.is_covered(); });
  if (asked) return phrase("hidden until you answer");
  const analysis::Holders holders = analysis::holders_of(view, {entry.index, entry.term});
  Phrase text = phrase("on {1}, {2} of {3}", words::node_list(holders.all), holders.all.size(),
                       view.nodes.size());
  if (!holders.in_memory.empty())
    text = phrase("{1}, but only in memory on {2}", text, words::node_list(holders.in_memory));
  if (!holders.not_known.empty())
    text = phrase("{1}; not known for {2}", text, words::node_list(holders.not_known));
  return text;
}

}  // namespace explain
