// Writes a line of a trace again, with the numbers and the time that read_traces() gave it.
#include <algorithm>

#include "app/addons/own_raft/readers/trace_runs.h"
#include "app/checking/readers/json_lines.h"
#include "app/support/characters/json_writer.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;

// Returns the digits of a whole number beyond 2^53. Returns an empty text for any other number,
// which needs no copy as text (see json::Object::add()).
std::string large_number(const std::string& text) {
  const std::size_t sign = text.starts_with('-') ? 1 : 0;
  if (text.find_first_not_of("0123456789", sign) == std::string::npos) {
    const std::string limit = std::to_string(json::kMostExact);
    const std::size_t digits = text.size() - sign;
    const bool above = digits == limit.size() && text.compare(sign, digits, limit) > 0;
    return digits > limit.size() || above ? text : "";
  }
  const auto value = scaled_number(text, 0, true);
  return value && *value > json::kMostExact ? std::to_string(*value) : "";
}

// Returns true for a "…_text" member, which json::Object writes beside a large number. json_of()
// drops the member and writes it again from the number.
bool is_text_of_number(const JsonValue& object, const std::string& name) {
  constexpr std::string_view kEnding = "_text";
  if (!name.ends_with(kEnding)) return false;
  return object[name.substr(0, name.size() - kEnding.size())].is(Kind::kNumber);
}

json::Value json_of(const JsonValue& value) {
  if (value.is(Kind::kNumber)) return json::raw(value.text);
  if (value.is(Kind::kText)) {
    const auto bytes = value.bytes("");
    return bytes ? *bytes : value.text;
  }
  if (value.is(Kind::kList)) return json::list_of(value.items, json_of);
  if (!value.is(Kind::kObject)) return json::raw(shown_value(value));  // null, false or true
  json::Object out;
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const JsonValue& item = value.items[i];
    if (is_text_of_number(value, value.names[i])) continue;
    out.add(value.names[i], json_of(item));
    const std::string large = item.is(Kind::kNumber) ? large_number(item.text) : "";
    if (!large.empty()) out.add(value.names[i] + "_text", large);
  }
  return out;
}

JsonValue number(std::uint64_t value) { return {Kind::kNumber, std::to_string(value), {}, {}}; }

void set_member(JsonValue& object, std::string_view name, JsonValue value) {
  const auto& names = object.names;
  const auto place = std::find(names.begin(), names.end(), name);
  if (place == names.end()) {
    object.names.emplace_back(name);
    object.items.push_back(std::move(value));
  } else {
    object.items[static_cast<std::size_t>(place - names.begin())] = std::move(value);
  }
}

template <class T>
void set_member(JsonValue& object, std::string_view name, const std::optional<T>& value) {
  if (value) set_member(object, name, number(value->value));
}

// Sets the member only if `end` is a node. A client keeps its name from the original line.
void set_member(JsonValue& object, std::string_view name, const std::optional<sim::Endpoint>& end) {
  if (end && end->client == 0) set_member(object, name, number(end->node.value));
}

void set_member(JsonValue& object, std::string_view name, const std::vector<raft::NodeId>& nodes) {
  if (nodes.empty()) return;
  JsonValue list{Kind::kList, {}, {}, {}};
  for (const raft::NodeId id : nodes) list.items.push_back(number(id.value));
  set_member(object, name, std::move(list));
}

void set_member(JsonValue& object, std::string_view name, const std::vector<TraceEntry>& entries) {
  if (entries.empty()) return;
  JsonValue list{Kind::kList, {}, {}, {}};
  for (const TraceEntry& entry : entries) {
    const JsonValue term =
        entry.term.value == 0 ? JsonValue{Kind::kNull, {}, {}, {}} : number(entry.term.value);
    JsonValue item{Kind::kList, {}, {number(entry.index.value), term}, {}};
    if (!entry.text_unknown) item.items.push_back({Kind::kText, entry.text, {}, {}});
    list.items.push_back(std::move(item));
  }
  set_member(object, name, std::move(list));
}

JsonValue list_of(const TraceCuts& cuts) {
  JsonValue list{Kind::kList, {}, {}, {}};
  for (const auto& [from, to] : cuts) {
    list.items.push_back({Kind::kList, {}, {number(from.value), number(to.value)}, {}});
  }
  return list;
}

void forget_member(JsonValue& object, std::string_view name) {
  const auto& names = object.names;
  const auto place = std::find(names.begin(), names.end(), name) - names.begin();
  if (static_cast<std::size_t>(place) == names.size()) return;
  object.names.erase(names.begin() + place);
  object.items.erase(object.items.begin() + place);
}

}  // namespace

std::string write_record(const TraceRecord& record) {
  auto object = parse_json_object(record.json);
  if (!object) return record.json;  // cannot happen, because it was parsed before
  if (record.plain_names) object = with_plain_names(*object).value_or(*object);
  JsonValue& line = *object;
  set_member(line, "tick",
             {Kind::kNumber, sim::short_text(sim::Duration{record.at.millis}), {}, {}});
  set_member(line, "node", number(record.node.value));
  if (record.cuts) set_member(line, "cuts", list_of(*record.cuts));
  if (record.indexes_shifted) set_member(line, "index", record.index);
  if (!record.known) return json_of(line).text();
  if (line["term"].is(Kind::kNull) && !record.term_unknown) {
    // Mark even a certain term, so that a later reader draws the same conclusions from the line.
    set_member(line, "term", number(record.term.value));
    set_member(line, "term_guessed", {Kind::kTrue, {}, {}, {}});
  }
  set_member(line, "vote", record.vote);
  set_member(line, "candidate", record.candidate);
  set_member(line, "counted", record.counted);
  set_member(line, "stored_vote", record.stored_vote);
  set_member(line, "from", record.from);
  set_member(line, "to", record.to);
  set_member(line, "holders", record.holders);
  if (record.indexes_shifted) {
    set_member(line, "commit", record.commit);
    set_member(line, "applied", record.applied);
    set_member(line, "last", record.last);
    set_member(line, "from", record.from_index);
    set_member(line, "leader_commit", record.leader_commit);
    set_member(line, "entries", record.entries);
  }
  if (record.config) {
    set_member(line, "voters", record.config->voters);
    set_member(line, "outgoing", record.config->outgoing);
    set_member(line, "learners", record.config->learners);
    set_member(line, "learners_next", record.config->learners_next);
  }
  if (record.message) {
    set_member(line, "message", number(*record.message));
  } else {
    forget_member(line, "message");
  }
  if (!record.id) forget_member(line, "id");
  if (!record.cause) forget_member(line, "cause");
  if (!record.event) forget_member(line, "event");
  return json_of(line).text();
}

}  // namespace check
