#include <utility>

#include "app/checking/readers/json_lines.h"
#include "app/checking/readers/trace_file.h"
#include "app/simulation/checks/model.h"
#include "app/support/words/narrate.h"
#include "kv/command.h"

namespace check {
namespace {

using sim::FactKind;

// Returns short content as text and long content as a hash. In both forms, different entries get
// different texts.
std::string content_text(const raft::Entry& entry) {
  constexpr std::uint64_t kLongest = 120;
  if (entry.type != raft::EntryType::kNormal) {
    const auto change = raft::decode_conf_change(entry.type, entry.data);
    std::string text = "conf-change";
    if (!change) return text;
    for (const auto& single : change->changes) text += " " + sim::change_text(single);
    return change->leaves_joint() ? text + " leave" : text;
  }
  if (entry.data.empty()) return "noop";
  const auto command = kv::decode(entry.data);
  if (command && entry.data.size() <= kLongest) {
    static constexpr std::string_view kOps[] = {"",     "put",  "delete", "cas",    "append",
                                                "read", "scan", "batch",  "compact"};
    std::string text(kOps[static_cast<std::uint8_t>(command->op)]);
    text += ' ' + command->key;
    if (command->op == kv::Op::kScan) text += " to " + command->value;
    if (command->op == kv::Op::kBatch) text += std::to_string(command->ops.size()) + " operations";
    if (command->op == kv::Op::kCompact) text += std::to_string(command->compact_index.value);
    if (command->op == kv::Op::kPut || command->op == kv::Op::kAppend) text += '=' + command->value;
    if (command->op == kv::Op::kCas) {
      text += '=' + command->expect.value_or("(absent)") + " to " + command->value;
    }
    if (command->client != 0) {
      text +=
          " (c" + std::to_string(command->client) + " #" + std::to_string(command->sequence) + ")";
    }
    return text;
  }
  std::uint64_t hash = 0xCBF29CE484222325u;  // FNV-1a
  for (const char c : entry.data) {
    hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001B3u;
  }
  static constexpr std::string_view kDigits = "0123456789abcdef";
  std::string text = "#";
  for (int shift = 60; shift >= 0; shift -= 4) text += kDigits[hash >> shift & 0xF];
  return text;
}

class Line {
 public:
  void number(std::string_view key, std::uint64_t value) {
    out_ += (out_.empty() ? "{" : ",") + json_number(key, value);
  }
  void text(std::string_view key, std::string_view value) { raw(key, json_text(value)); }
  void flag(std::string_view key, bool value) { raw(key, value ? "true" : "false"); }
  void raw(std::string_view key, std::string_view value) {
    out_ += out_.empty() ? "{\"" : ",\"";
    out_ += key;
    out_ += "\":";
    out_ += value;
  }
  std::string finish() { return std::move(out_) + "}"; }

 private:
  std::string out_;
};

std::string end_text(const sim::Endpoint& end) {
  return end.client != 0 ? "\"c" + std::to_string(end.client) + "\""
                         : std::to_string(end.node.value);
}

std::string_view word(Role role) {
  constexpr std::string_view kWords[] = {"follower", "pre-candidate", "candidate", "leader"};
  return kWords[static_cast<std::uint8_t>(role)];
}

std::string list_text(const std::vector<raft::NodeId>& nodes) {
  std::string out;
  for (const raft::NodeId id : nodes) out += (out.empty() ? "" : ",") + std::to_string(id.value);
  return '[' + out + ']';
}

void write_config(const sim::Fact& fact, Line& line) {
  line.raw("voters", list_text(fact.config.voters));
  line.raw("outgoing", list_text(fact.config.outgoing));
  line.raw("learners", list_text(fact.config.learners));
  if (fact.config.learners_next.empty()) return;
  line.raw("learners_next", list_text(fact.config.learners_next));
}

void write_entries(const sim::Fact& fact, Line& line) {
  std::string list;
  for (const raft::EntryPtr& entry : fact.entries) {
    list += list.empty() ? "[[" : ",[";
    list += std::to_string(entry->index.value) + ',' + std::to_string(entry->term.value) + ',' +
            json_text(content_text(*entry)) + ']';
  }
  if (!list.empty()) line.raw("entries", list + ']');
}

// Writes the arguments of a vote request or an append, as in the paper's figure 2.
void write_request(const raft::Message& message, Line& line) {
  const bool appends = message.type == raft::MessageType::kAppend;
  if (appends || message.type == raft::MessageType::kVote ||
      message.type == raft::MessageType::kPreVote) {
    line.number("index", message.index.value);
    line.number("entry_term", message.log_term.value);
  }
  if (appends || message.type == raft::MessageType::kHeartbeat) {
    line.number("leader_commit", message.commit.value);
  }
  std::string list;
  for (const raft::EntryPtr& entry : message.entries) {
    list += (list.empty() ? "[" : ",[") + std::to_string(entry->index.value) + ',' +
            std::to_string(entry->term.value) + ']';
  }
  if (appends && !list.empty()) line.raw("entries", '[' + list + ']');
}

void write_message(const sim::Fact& fact, Line& line) {
  line.number("message", fact.message);
  line.text("type", fact.message_type);
  line.raw("from", end_text(fact.from));
  line.raw("to", end_text(fact.to));
  if (!fact.content) return;
  line.number("message_term", fact.content->term.value);
  if (!raft::is_reply(fact.content->type)) {
    if (fact.kind == FactKind::kSend) write_request(*fact.content, line);
    return;
  }
  line.flag("reject", fact.content->reject);
  if (fact.content->type == raft::MessageType::kAppendReply) {
    line.number("index", fact.content->index.value);
  }
}

}  // namespace

std::string write_trace(const sim::Fact& fact) {
  Line line;
  line.number("id", fact.id);
  if (fact.cause != 0) line.number("cause", fact.cause);
  line.number("event", fact.event);
  line.raw("tick", sim::short_text(sim::Duration{fact.at.millis}));
  line.number("node", fact.node.value);
  line.text("kind", sim::fact_kind_name(fact.kind));
  const std::string reason = words::narrate(fact).reason.english();
  if (!reason.empty()) line.text("reason", reason);
  line.number("term", fact.term.value);
  if (tells_state(fact)) {
    line.text("role", word(fact.role));
    line.number("vote", fact.vote.value);
    line.number("commit", fact.commit.value);
    line.number("applied", fact.applied.value);
    if (fact.kind != FactKind::kDurable) line.number("last", fact.last.value);
  }
  switch (fact.kind) {
    case FactKind::kVote:
      line.number("candidate", fact.core.peer.value);
      line.flag("granted", fact.core.granted);
      if (fact.core.pre_vote) line.flag("pre_vote", true);
      break;
    case FactKind::kAppend:
    case FactKind::kApply:
      write_entries(fact, line);
      break;
    case FactKind::kStart:
    case FactKind::kRestart:
      write_config(fact, line);
      write_entries(fact, line);
      break;
    case FactKind::kCommit:
      if (!fact.core.members.empty()) line.raw("holders", list_text(fact.core.members));
      break;
    case FactKind::kNote:
      if (counts_vote(fact)) line.number("counted", fact.core.peer.value);
      break;
    case FactKind::kTruncate:
      line.number("from", fact.core.index.value);
      break;
    case FactKind::kDurable:
      line.number("last", fact.core.index.value);
      line.number("stored_term", fact.durable_term.value);
      line.number("stored_vote", fact.durable_vote.value);
      break;
    case FactKind::kSnapshot:
      line.number("index", fact.core.index.value);
      line.number("entry_term", fact.core.term.value);
      break;
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
      write_message(fact, line);
      break;
    case FactKind::kConfig:
      write_config(fact, line);
      break;
    case FactKind::kCommand:
    case FactKind::kRequest:
      if (fact.client != 0) line.number("client", fact.client);
      break;
    case FactKind::kCrash:
    case FactKind::kPause:
    case FactKind::kResume:
    case FactKind::kHalt:
    case FactKind::kTerm:
    case FactKind::kRole:
      break;
  }
  if (const std::string text = words::trace_text(fact); !text.empty()) line.text("text", text);
  return line.finish();
}

}  // namespace check
