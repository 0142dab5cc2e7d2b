#include "app/explaining/explain/entry_words.h"
#include "app/explaining/step/cycle.h"
#include "app/front_ends/cli/account_output.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/json_writer.h"

namespace cli {

json::Value value_json(const step::Value& value) {
  using Kind = step::Value::Kind;
  if (value.kind == Kind::kNone) return nullptr;
  if (value.kind == Kind::kFlag) return value.number != 0;
  if (value.kind == Kind::kNumber || value.kind == Kind::kNode) return value.number;
  return value.kind == Kind::kEntries ? value.in_json : value.text;
}

json::Object log_entry_json(const raft::EntryPtr& entry) {
  return {{"index", entry->index.value},
          {"term", entry->term.value},
          {"text", explain::entry_words(*entry).english()}};
}

namespace {

json::Object fields_json(const std::vector<step::Field>& fields) {
  json::Object out;
  for (const step::Field& field : fields) out.add(field.name, value_json(field.value));
  return out;
}

json::Value index_json(const std::optional<raft::Index>& index) {
  return index ? json::Value(index->value) : nullptr;
}

json::Value link_json(const std::optional<step::Link>& link) {
  if (!link) return nullptr;
  return json::Object{{"event", link->at.events},
                      {"tick", json::thousandths(link->at.at.millis)},
                      {"text", link->text.english()}};
}

json::Object departure_json(const step::Outgoing& out) {
  return {{"message", out.message == 0 ? nullptr : json::Value(out.message)},
          {"text", out.title.english()},
          {"fields", fields_json(out.fields)},
          {"end", link_json(out.end)}};
}

json::Object peer_state_json(const step::PeerState& peer) {
  return {{"node", peer.node.value},
          {"match", index_json(peer.match)},
          {"next", index_json(peer.next)}};
}

json::Object input_json(const step::Input& input) {
  json::Object out{{"kind", step::kind_name(input.kind)}, {"text", input.title.english()}};
  if (input.message != 0) {
    out.add("message", input.message).add("type", input.type);
    out.add("from", words::endpoint_name(input.from)).add("to", words::endpoint_name(input.to));
  }
  out.add("fields", fields_json(input.fields));
  out.add("written", input.written.empty() ? nullptr : json::Value(fields_json(input.written)));
  return out.add("sent", link_json(input.sent)).add("answers", link_json(input.answers));
}

json::Object checked_rule_json(const step::CheckedRule& rule) {
  const step::Source source = rule.source();
  return {{"text", rule.text().english()},
          {"answer", rule.answer},
          {"values", json::text_or_null(rule.values.sentence.english())},
          {"comparison", json::text_or_null(rule.values.comparison.english())},
          {"decides", rule.decides},
          {"decision", rule.is_decision()},
          {"outcome", rule.answer ? json::Value(decisions::outcome_name(rule.outcome())) : nullptr},
          {"source", source.text()},
          {"function", source.function},
          {"paper", json::text_or_null(rule.info->cite)},
          {"differs", json::text_or_null(rule.differs().english())},
          {"tinykv", json::text_or_null(rule.tinykv().english())},
          {"mistakes", json::list_of(rule.mistakes, raft::mistake_name)}};
}

json::Object change_json(const step::Change& change) {
  return {{"name", change.name},
          {"before", value_json(change.before)},
          {"after", value_json(change.after)}};
}

json::Object outgoing_json(const raft::Message& message) {
  return {{"type", raft::scenario_name(message.type)},
          {"to", message.to.value},
          {"term", message.term.value},
          {"index", message.index.value},
          {"entries", message.entries.size()},
          {"reject", message.reject}};
}

json::Value when_json(const step::When& when) {
  using Kind = step::When::Kind;
  if (when.kind == Kind::kNotNeeded) return nullptr;
  if (when.kind == Kind::kNotSoon) return json::Object{{"state", "not-known"}};
  const char* state = "never";
  if (when.kind == Kind::kAt) state = "done";
  if (when.kind == Kind::kExpected) state = "expected";
  return json::Object{
      {"state", state}, {"event", when.at.events}, {"tick", json::thousandths(when.at.at.millis)}};
}

json::Object ready_json(const step::TakenReady& taken) {
  const raft::Ready& ready = taken.ready;
  json::Value soft = nullptr, hard = nullptr, snapshot = nullptr;
  if (const auto& state = ready.soft_state)
    soft = json::Object{{"role", step::role_name(state->role)},
                        {"leader", value_json(step::Value::of(state->leader))}};
  if (const auto& state = ready.hard_state)
    hard = json::Object{{"term", state->term.value},
                        {"vote", value_json(step::Value::of(state->vote))},
                        {"commit", state->commit.value}};
  if (ready.snapshot)
    snapshot =
        json::Object{{"index", ready.snapshot->index.value}, {"term", ready.snapshot->term.value}};
  const auto read_index = [](const raft::ReadState& read) { return read.index.value; };
  return {{"soft_state", soft},
          {"hard_state", hard},
          {"snapshot", snapshot},
          {"entries", json::list_of(ready.entries, log_entry_json)},
          {"committed_entries", json::list_of(ready.committed_entries, log_entry_json)},
          {"messages", json::list_of(ready.messages, outgoing_json)},
          {"messages_after_sync", json::list_of(ready.messages_after_sync, outgoing_json)},
          {"read_states", json::list_of(ready.read_states, read_index)},
          {"durable", when_json(taken.durable)},
          {"sent", when_json(taken.sent)},
          {"sent_after_sync", when_json(taken.sent_after_sync)},
          {"applied", when_json(taken.applied)}};
}

json::Object log_state_json(const step::LogState& log) {
  return {{"snapshot", index_json(log.tells_snapshot ? std::optional(log.snapshot) : std::nullopt)},
          {"applied", index_json(log.applied)},
          {"committed", index_json(log.committed)},
          {"stabled", index_json(log.stabled)},
          {"last", index_json(log.last)},
          {"entries", json::list_of(log.entries, log_entry_json)}};
}

// `node` is null for an event that concerns no node.
void add_node_account(json::Object& out, const step::NodeAccount* node) {
  const step::NodeAccount nothing{};
  const step::NodeAccount& part = node == nullptr ? nothing : *node;
  json::List failed;
  for (const storage::Transaction& transaction : part.transactions) {
    if (!transaction.committed) failed.add(transaction.statements);
  }
  out.add("node", value_json(step::Value::of(part.node)));
  out.add("rules", json::list_of(part.rules, checked_rule_json));
  out.add("changes", json::list_of(part.changes, change_json));
  out.add("ready", json::list_of(part.readies, ready_json));
  out.add("sql", step::stored_sql(part)).add("failed_sql", failed);
  out.add("log", node == nullptr ? nullptr : json::Value(log_state_json(part.log)));
  out.add("state", fields_json(part.state));
  out.add("progress", json::list_of(part.progress, peer_state_json));
  out.add("outgoing", json::list_of(part.outgoing, departure_json)).add("printed", part.printed);
}

json::Object difference_json(const check::Difference& difference) {
  json::Value value = nullptr;
  if (const auto& compared = difference.value) {
    value = json::Object{{"name", compared->name},
                         {"before", compared->before},
                         {"demanded", compared->demanded},
                         {"actual", compared->actual}};
  }
  return {{"name", difference.name},
          {"node", value_json(step::Value::of(difference.node))},
          {"peer", value_json(step::Value::of(difference.peer))},
          {"suspicion", difference.suspicion},
          {"text", difference.text.english()},
          {"rule", json::text_or_null(difference.rule.english())},
          {"deed", json::text_or_null(difference.deed.english())},
          {"paper", json::text_or_null(difference.cite)},
          {"value", value},
          {"evidence", difference.evidence.events}};
}

json::Object broken_property_json(const check::Violation& violation) {
  return {{"property", check::property_name(violation.property)},
          {"text", violation.text.english()},
          {"nodes", json::ids(violation.nodes)}};
}

json::Value event_json(const std::optional<sim::Position>& at) {
  return at ? json::Value(at->events) : nullptr;
}

json::Object log_row_json(const step::LogRow& row) {
  return {{"title", row.title.english()}, {"last", row.last.value},
          {"state", row.state.english()}, {"event", event_json(row.at)},
          {"text", row.what.english()},   {"reason", json::text_or_null(row.why.english())}};
}

json::Object snapshot_way_json(const step::Way& way) {
  const auto station_json = [](const step::Station& one) {
    return json::Object{{"text", one.what.english()}, {"event", event_json(one.at)}};
  };
  return {{"title", way.title.english()}, {"stations", json::list_of(way.stations, station_json)}};
}

}  // namespace

void print_account_json(const Explained& event) {
  const step::Account& account = event.account;
  json::Object out{{"event", account.at.events},
                   {"tick", json::thousandths(account.at.at.millis)},
                   {"text", account.what.capitalised().english()},
                   {"reason", json::text_or_null(account.why.capitalised().english())},
                   {"input", input_json(account.input)}};
  add_node_account(out, account.nodes.empty() ? nullptr : &account.nodes.front());
  json::List others;
  for (std::size_t i = 1; i < account.nodes.size(); ++i) {
    json::Object other;
    add_node_account(other, &account.nodes[i]);
    others.add(other);
  }
  out.add("other_nodes", others);
  out.add("reported", json::list_of(account.reported, [](const words::Narration& told) {
            return told.what.english();
          }));
  const bool known = account.reference && account.reference->unknown.empty();
  out.add("reference", known
                           ? json::Value(json::list_of(account.reference->rules, checked_rule_json))
                           : nullptr);
  out.add("violations", json::list_of(event.violations, broken_property_json));
  out.add("differences", event.differences
                             ? json::Value(json::list_of(*event.differences, difference_json))
                             : nullptr);
  out.add("log_rows", json::list_of(account.snapshot_rows.logs, log_row_json));
  out.add("snapshot_ways", json::list_of(account.snapshot_rows.ways, snapshot_way_json));
  if (event.line != nullptr) out.add("line", event.line->line).add("line_event", event.line->event);
  if (event.source) out.add("source", source_json(*event.source));
  print_line(out.text());
}

}  // namespace cli
