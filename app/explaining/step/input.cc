// What an event hands to a node: a message, a request, a timer or a finished write.
#include <algorithm>

#include "app/explaining/step/parts.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/teller/labels.h"
#include "raft/read_index.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

// The screen writes an entry as 6:3, and JSON as 6·3.
Value entries_value(const std::vector<check::WrittenEntry>& entries) {
  if (entries.empty()) return {};
  return {Value::Kind::kEntries, 0, check::entries_in_brief(entries, ":"),
          check::entries_in_brief(entries, "·")};
}

Value entries_value(const std::vector<raft::EntryPtr>& entries) {
  std::vector<check::WrittenEntry> names;
  for (const raft::EntryPtr& entry : entries)
    names.push_back({std::to_string(entry->index.value), std::to_string(entry->term.value)});
  return entries_value(names);
}

void add_snapshot(std::vector<Field>& fields, const raft::Snapshot& snapshot) {
  fields.push_back({"lastIncludedIndex", Value::of(snapshot.index)});
  fields.push_back({"lastIncludedTerm", Value::of(snapshot.term)});
}

void add_reply(std::vector<Field>& fields, const raft::Message& reply, raft::Dialect dialect) {
  fields.push_back({"success", Value::flag(!reply.reject)});
  // An own core need not give an index, and has its own names for any hints.
  const bool own = check::is_of_own_core(reply);
  if (own && reply.index.value == 0) return;
  fields.push_back({reply.reject ? "prevLogIndex" : "matchIndex", Value::of(reply.index)});
  if (!reply.reject || own) return;
  const bool has_hint =
      reply.log_term.value > 0 || raft::next_index(reply.reject_hint) < reply.index;
  if (dialect == raft::Dialect::kFigure2 && !has_hint) return;
  fields.push_back({"conflictIndex", Value::of(reply.reject_hint)});
  fields.push_back({"conflictTerm", Value::of(reply.log_term)});
}

std::vector<Field> fields_of(const raft::Message& message, raft::Dialect dialect) {
  using enum raft::MessageType;
  std::vector<Field> fields{{"term", Value::of(message.term)}};
  const raft::MessageType type = sim::handled_as(message.type, dialect);
  if (type == kAppend || type == kHeartbeat || type == kSnapshot)
    fields.push_back({"leaderId", Value::of(message.from)});
  if (type == kAppend) {
    fields.push_back({"prevLogIndex", Value::of(message.index)});
    fields.push_back({"prevLogTerm", Value::of(message.log_term)});
    fields.push_back({"entries", entries_value(message.entries)});
  }
  if (type == kAppend || type == kHeartbeat)
    fields.push_back({"leaderCommit", Value::of(message.commit)});
  if (type == kAppendReply) add_reply(fields, message, dialect);
  if (type == kVote || type == kPreVote) {
    fields.push_back({"candidateId", Value::of(message.from)});
    fields.push_back({"lastLogIndex", Value::of(message.index)});
    fields.push_back({"lastLogTerm", Value::of(message.log_term)});
  }
  if (type == kVoteReply || type == kPreVoteReply)
    fields.push_back({"voteGranted", Value::flag(!message.reject)});
  if (type == kReadIndexReply) fields.push_back({"readIndex", Value::of(message.index)});
  if (type == kTransferLeader) fields.push_back({"target", Value::of(message.from)});
  if (type == kPropose) fields.push_back({"entries", Value::of(message.entries.size())});
  if (message.snapshot) add_snapshot(fields, *message.snapshot);
  if (!message.context.empty() && !check::is_of_own_core(message)) {
    const std::uint64_t number = raft::read_number(message.context);
    const std::string_view text = message.context;
    fields.push_back({"context", number > 0 ? Value::of(number) : Value::as_is(std::string(text))});
  }
  return fields;
}

Input timer_input(const sim::NodeView& node) {
  Input input{Input::Kind::kTimer, phrase("a tick of {1}'s clock", node.id)};
  if (!node.timer || node.role == sim::RoleName::kLeader) return input;
  input.fields = {{"electionElapsed", Value::of(node.timer->elapsed)},
                  {"electionTimeout", Value::of(node.timer->limit)}};
  return input;
}

Input write_input(const sim::NodeView& node, const sim::Due& due) {
  return {Input::Kind::kWrite, due.round != 0 ? phrase("a finished write on {1}'s disk", node.id)
                                              : phrase("a finished sync on {1}'s disk", node.id)};
}

Input apply_input(const sim::NodeView& node) {
  return {Input::Kind::kApply,
          phrase("the turn of {1}'s state machine", node.id),
          {{"commitIndex", Value::of(node.commit)}, {"lastApplied", Value::of(node.applied)}}};
}

Input client_input(const sim::Due& due) {
  const std::string client = words::endpoint_name({raft::kNoNode, due.subject});
  if (due.request == 0) return {Input::Kind::kTimer, phrase("the end of {1}'s pause", client)};
  return {
      Input::Kind::kTimer,
      due.backs_off ? phrase("the end of {1}'s pause", client) : phrase("{1}'s timeout", client),
      {{"request", Value::as_is("r" + std::to_string(due.request))}}};
}

}  // namespace

Phrase Value::shown() const {
  switch (kind) {
    case Kind::kNumber:
      return Phrase::as_is(std::to_string(number));
    case Kind::kFlag:
      return Phrase::as_is(number != 0 ? "true" : "false");
    case Kind::kNode:
      return Phrase::as_is(words::names({raft::NodeId{number}}));
    case Kind::kWord:
      return Phrase::of_key(text);
    case Kind::kText:
    case Kind::kEntries:
      return Phrase::as_is(text);
    case Kind::kNone:
      break;
  }
  return phrase("none");
}

std::string_view kind_name(Input::Kind kind) {
  constexpr std::string_view kNames[] = {"message", "request", "timer", "write",
                                         "command", "line",    "apply"};
  return kNames[static_cast<std::size_t>(kind)];
}

const sim::MessageView* message_in(const sim::ClusterView& view, std::uint64_t id) {
  const auto found = std::find_if(view.messages.begin(), view.messages.end(),
                                  [id](const sim::MessageView& one) { return one.id == id; });
  return found == view.messages.end() ? nullptr : &*found;
}

std::vector<Field> as_fields(const std::vector<check::WrittenField>& written) {
  using Kind = check::JsonValue::Kind;
  std::vector<Field> fields;
  for (const auto& [name, kind, text, entries] : written) {
    Value value = kind == Kind::kNull ? Value{} : Value::as_is(text);
    if (kind == Kind::kTrue || kind == Kind::kFalse) value = Value::flag(kind == Kind::kTrue);
    if (const auto number = check::scaled_number(text, 0, true); number && kind == Kind::kNumber)
      value = Value::of(*number);
    if (!entries.empty()) value = entries_value(entries);
    fields.push_back({name, std::move(value)});
  }
  return fields;
}

std::vector<Field> paper_fields(const raft::Message& message, raft::Dialect dialect) {
  return fields_of(message, dialect);
}

std::vector<Field> sent_fields(const raft::Message& message, raft::Dialect dialect) {
  return check::is_of_own_core(message) ? as_fields(check::written_fields(message))
                                        : fields_of(message, dialect);
}

Input message_input(const sim::MessageView& message, raft::Dialect dialect) {
  Input input{message.from.client != 0 ? Input::Kind::kRequest : Input::Kind::kMessage,
              phrase("{1} m{2} from {3} to {4}", message.type, message.id,
                     words::endpoint_name(message.from), words::endpoint_name(message.to)),
              {},
              message.id,
              std::string(message.type),
              message.from,
              message.to};
  std::vector<Field>& fields = input.fields;
  if (message.message != nullptr && !message.answer_unknown) {
    fields = fields_of(*message.message, dialect);
    input.written = as_fields(check::written_fields(*message.message));
  } else if (message.term.value != 0) {
    fields.push_back({"term", Value::of(message.term)});
  }
  if (message.chunk != 0 && message.snapshot != nullptr) add_snapshot(fields, *message.snapshot);
  if (message.chunk != 0) fields.push_back({"chunk", Value::of(message.chunk)});
  if (message.chunks != 0) fields.push_back({"done", Value::flag(message.chunk == message.chunks)});
  if (!message.text.empty())
    fields.push_back({message.from.client != 0 ? "command" : "result", Value::as_is(message.text)});
  return input;
}

Input input_of(const sim::Cluster& before, const sim::ClusterView& view,
               const session::RecordedCommand* command) {
  if (command != nullptr) {
    return {Input::Kind::kCommand, phrase("a command"), {{"line", Value::as_is(command->line)}}};
  }
  const sim::Due due = before.due();
  if (due.phase == sim::Phase::kDelivery)
    return message_input(*message_in(view, due.subject), view.config.dialect());
  if (due.phase == sim::Phase::kClient) return client_input(due);
  const sim::NodeView& node = *view.node({due.subject});
  if (due.phase == sim::Phase::kApply) return apply_input(node);
  return due.phase == sim::Phase::kTick ? timer_input(node) : write_input(node, due);
}

}  // namespace step
