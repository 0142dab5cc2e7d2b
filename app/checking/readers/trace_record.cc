// Writes a line again, with the numbers and times that it was given in its run.
#include <algorithm>

#include "app/checking/readers/json_lines.h"
#include "app/checking/readers/trace_runs.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;

// Returns the digits of a whole number beyond 2^53. Returns an empty text for any other number,
// because a double holds that exactly enough.
std::string large_number(const std::string& text) {
  const std::size_t sign = text.starts_with('-') ? 1 : 0;
  if (text.find_first_not_of("0123456789", sign) == std::string::npos) {
    const std::string limit = std::to_string(kMostExact);
    const std::size_t digits = text.size() - sign;
    const bool above = digits == limit.size() && text.compare(sign, digits, limit) > 0;
    return digits > limit.size() || above ? text : "";
  }
  const auto value = scaled_number(text, 0, true);
  return value && *value > kMostExact ? std::to_string(*value) : "";
}

// Returns true for a "…_text" member that json_number() writes beside a number. json_of() drops it
// and writes it again from the number.
bool is_text_of_number(const JsonValue& object, const std::string& name) {
  constexpr std::string_view kEnding = "_text";
  if (!name.ends_with(kEnding)) return false;
  return object[name.substr(0, name.size() - kEnding.size())].is(Kind::kNumber);
}

std::string json_of(const JsonValue& value) {
  switch (value.kind) {
    case Kind::kAbsent:
    case Kind::kNull:
      return "null";
    case Kind::kFalse:
      return "false";
    case Kind::kTrue:
      return "true";
    case Kind::kNumber:
      return value.text;
    case Kind::kText: {
      const auto bytes = value.bytes("");
      return json_text(bytes ? *bytes : value.text);
    }
    case Kind::kList:
    case Kind::kObject:
      break;
  }
  const bool object = value.is(Kind::kObject);
  std::string out;
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const JsonValue& item = value.items[i];
    if (object && is_text_of_number(value, value.names[i])) continue;
    if (!out.empty()) out += ',';
    if (object) out += json_text(value.names[i]) + ':';
    out += json_of(item);
    if (!object || !item.is(Kind::kNumber)) continue;
    if (const std::string large = large_number(item.text); !large.empty()) {
      out += ',' + json_text(value.names[i] + "_text") + ":\"" + large + '"';
    }
  }
  return object ? '{' + out + '}' : '[' + out + ']';
}

JsonValue number(std::uint64_t value) { return {Kind::kNumber, std::to_string(value), {}, {}}; }

class Rewriter {
 public:
  explicit Rewriter(JsonValue object) : object_(std::move(object)) {}

  void set(std::string_view name, JsonValue value) {
    const auto& names = object_.names;
    const auto place = std::find(names.begin(), names.end(), name);
    if (place == names.end()) {
      object_.names.emplace_back(name);
      object_.items.push_back(std::move(value));
    } else {
      object_.items[static_cast<std::size_t>(place - names.begin())] = std::move(value);
    }
  }

  template <class T>
  void set(std::string_view name, const std::optional<T>& value) {
    if (value) set(name, number(value->value));
  }

  // Clients keep their names.
  void set(std::string_view name, const std::optional<sim::Endpoint>& end) {
    if (end && end->client == 0) set(name, number(end->node.value));
  }

  void set(std::string_view name, const std::vector<raft::NodeId>& nodes) {
    if (nodes.empty()) return;
    JsonValue list{Kind::kList, {}, {}, {}};
    for (const raft::NodeId id : nodes) list.items.push_back(number(id.value));
    set(name, std::move(list));
  }

  void set(std::string_view name, const std::vector<TraceEntry>& entries) {
    if (entries.empty()) return;
    JsonValue list{Kind::kList, {}, {}, {}};
    for (const TraceEntry& entry : entries) {
      const JsonValue content{Kind::kText, entry.text, {}, {}};
      list.items.push_back(
          {Kind::kList, {}, {number(entry.index.value), number(entry.term.value), content}, {}});
    }
    set(name, std::move(list));
  }

  void forget(std::string_view name) {
    const auto& names = object_.names;
    const auto place = std::find(names.begin(), names.end(), name) - names.begin();
    if (static_cast<std::size_t>(place) == names.size()) return;
    object_.names.erase(names.begin() + place);
    object_.items.erase(object_.items.begin() + place);
  }

  std::string text() const { return json_of(object_); }

 private:
  JsonValue object_;
};

}  // namespace

std::string write_record(const TraceRecord& record) {
  auto object = parse_json_object(record.json);
  if (!object) return record.json;  // cannot happen, because it was parsed before
  if (record.plain_names) object = with_plain_names(*object).value_or(*object);
  Rewriter line(*std::move(object));
  line.set("tick", {Kind::kNumber, sim::short_text(sim::Duration{record.at.millis}), {}, {}});
  line.set("node", number(record.node.value));
  if (!record.known) return line.text();
  line.set("vote", record.vote);
  line.set("candidate", record.candidate);
  line.set("counted", record.counted);
  line.set("stored_vote", record.stored_vote);
  line.set("from", record.from);
  line.set("to", record.to);
  line.set("holders", record.holders);
  if (record.indexes_shifted) {
    line.set("commit", record.commit);
    line.set("applied", record.applied);
    line.set("last", record.last);
    line.set("from", record.from_index);
    line.set("index", record.index);
    line.set("leader_commit", record.leader_commit);
    line.set("entries", record.entries);
  }
  if (record.config) {
    line.set("voters", record.config->voters);
    line.set("outgoing", record.config->outgoing);
    line.set("learners", record.config->learners);
    line.set("learners_next", record.config->learners_next);
  }
  if (record.message) {
    line.set("message", number(*record.message));
  } else {
    line.forget("message");
  }
  if (!record.id) line.forget("id");
  if (!record.cause) line.forget("cause");
  if (!record.event) line.forget("event");
  return line.text();
}

}  // namespace check
