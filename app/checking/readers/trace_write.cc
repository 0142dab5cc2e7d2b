
#include "app/checking/readers/trace_write.h"
#include "app/checking/readers/written_fields.h"
#include "app/simulation/checks/model.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/characters/json_writer.h"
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

json::Value end_json(const sim::Endpoint& end) {
  return end.client != 0 ? json::Value("c" + std::to_string(end.client))
                         : json::Value(end.node.value);
}

std::string_view word(Role role) {
  constexpr std::string_view kWords[] = {"follower", "pre-candidate", "candidate", "leader"};
  return kWords[static_cast<std::uint8_t>(role)];
}

void write_config(const sim::Fact& fact, json::Object& line) {
  line.add("voters", json::ids(fact.config.voters));
  line.add("outgoing", json::ids(fact.config.outgoing));
  line.add("learners", json::ids(fact.config.learners));
  if (fact.config.learners_next.empty()) return;
  line.add("learners_next", json::ids(fact.config.learners_next));
}

void write_entries(const sim::Fact& fact, json::Object& line) {
  const json::List list = json::list_of(fact.entries, [](const raft::EntryPtr& entry) {
    return json::List{entry->index.value, entry->term.value, content_text(*entry)};
  });
  if (!list.empty()) line.add("entries", list);
}

// Writes the arguments of a vote request or an append, as in the paper's figure 2.
void write_request(const raft::Message& message, json::Object& line) {
  const bool appends = message.type == raft::MessageType::kAppend;
  if (appends || message.type == raft::MessageType::kVote ||
      message.type == raft::MessageType::kPreVote) {
    line.add("index", message.index.value);
    line.add("entry_term", message.log_term.value);
  }
  if (appends || message.type == raft::MessageType::kHeartbeat) {
    line.add("leader_commit", message.commit.value);
  }
  const json::List list = json::list_of(message.entries, [](const raft::EntryPtr& entry) {
    return json::List{entry->index.value, entry->term.value};
  });
  if (appends && !list.empty()) line.add("entries", list);
}

void write_own_fields(const raft::Message& message, json::Object& line) {
  json::Object written;
  for (const WrittenField& field : written_fields(message)) {
    const bool is_text = field.kind == JsonValue::Kind::kText;
    const bool is_number = field.kind == JsonValue::Kind::kNumber;
    const std::string plain = is_number ? field.text : shown_value({field.kind, {}, {}, {}});
    written.add(field.name, is_text ? json::Value(field.text) : json::raw(plain));
  }
  if (!written.empty()) line.add("written", written);
}

// A snapshot travels in chunks, which do not say what it covers. The note before them does.
void write_transfer(const sim::Fact& fact, json::Object& line) {
  const auto* const note = std::get_if<kv::Note>(&fact.detail);
  if (note == nullptr || note->kind != kv::NoteKind::kSendsSnapshot) return;
  line.add("type", "snapshot");
  line.add("to", note->peer.value);
  line.add("index", note->entry.value);
}

void write_message(const sim::Fact& fact, json::Object& line) {
  line.add("message", fact.message);
  line.add("type", fact.message_type);
  line.add("from", end_json(fact.from));
  line.add("to", end_json(fact.to));
  if (!fact.content) return;
  line.add("message_term", fact.content->term.value);
  if (!raft::is_reply(fact.content->type)) {
    if (fact.kind == FactKind::kSend) write_request(*fact.content, line);
    return;
  }
  line.add("reject", fact.content->reject);
  if (fact.content->type == raft::MessageType::kAppendReply) {
    line.add("index", fact.content->index.value);
  }
}

}  // namespace

json::Object trace_line(const sim::Fact& fact) {
  json::Object line;
  line.add("id", fact.id);
  if (fact.cause != 0) line.add("cause", fact.cause);
  line.add("event", fact.event);
  line.add("tick", json::thousandths(fact.at.millis));
  line.add("node", fact.node.value);
  line.add("kind", sim::fact_kind_name(fact.kind));
  const std::string reason = words::narrate(fact).reason.english();
  if (!reason.empty()) line.add("reason", reason);
  line.add("term", fact.term.value);
  if (tells_state(fact)) {
    line.add("role", word(fact.role));
    line.add("vote", fact.vote.value);
    line.add("commit", fact.commit.value);
    line.add("applied", fact.applied.value);
    if (fact.kind != FactKind::kDurable) line.add("last", fact.last.value);
  }
  switch (fact.kind) {
    case FactKind::kVote:
      line.add("candidate", fact.core.peer.value);
      line.add("granted", fact.core.granted);
      if (fact.core.pre_vote) line.add("pre_vote", true);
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
      if (!fact.core.members.empty()) line.add("holders", json::ids(fact.core.members));
      break;
    case FactKind::kNote:
      if (counts_vote(fact)) line.add("counted", fact.core.peer.value);
      write_transfer(fact, line);
      break;
    case FactKind::kTruncate:
      line.add("from", fact.core.index.value);
      break;
    case FactKind::kDurable:
      line.add("last", fact.core.index.value);
      line.add("stored_term", fact.durable_term.value);
      line.add("stored_vote", fact.durable_vote.value);
      break;
    case FactKind::kSnapshot:
      line.add("index", fact.core.index.value);
      line.add("entry_term", fact.core.term.value);
      break;
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
      write_message(fact, line);
      if (fact.kind == FactKind::kSend && fact.content) write_own_fields(*fact.content, line);
      break;
    case FactKind::kConfig:
      write_config(fact, line);
      break;
    case FactKind::kCommand:
    case FactKind::kRequest:
      if (fact.client != 0) line.add("client", fact.client);
      break;
    case FactKind::kCrash:
    case FactKind::kPause:
    case FactKind::kResume:
    case FactKind::kHalt:
    case FactKind::kTerm:
    case FactKind::kRole:
      break;
  }
  if (const std::string text = words::trace_text(fact); !text.empty()) line.add("text", text);
  return line;
}

std::string write_trace(const sim::Fact& fact) { return trace_line(fact).text(); }

}  // namespace check
