#include "app/checking/readers/written_fields.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

using ValueKind = JsonValue::Kind;

// The protocol passes a message on with its names sorted. These come first again.
constexpr std::array<std::string_view, 9> kLeadingNames = {
    "msg_type", "from", "to", "term", "reject", "index", "log_term", "entries", "commit"};
constexpr std::array<std::string_view, 18> kNamesOfLine = {
    "tick",    "node", "kind", "id",     "cause",   "event", "reason", "source",       "group",
    "message", "role", "vote", "commit", "applied", "last",  "text",   "term_guessed", "written"};

constexpr std::size_t kLongestWrittenText = 200;

// Returns nothing unless the value is a list of entries.
std::vector<WrittenEntry> written_entries(const JsonValue& list) {
  std::vector<WrittenEntry> entries;
  if (!list.is(ValueKind::kList)) return entries;
  for (const JsonValue& entry : list.items) {
    const bool listed = entry.is(ValueKind::kList) && entry.items.size() >= 2;
    if (!listed && !entry.is(ValueKind::kObject)) return {};
    const JsonValue& index = listed ? entry.items[0] : entry["index"];
    const JsonValue& term = listed ? entry.items[1] : entry["term"];
    if (!index.is(ValueKind::kNumber)) return {};
    entries.push_back({index.text, term.is(ValueKind::kNumber) ? term.text : "?"});
  }
  return entries;
}

std::string value_in_brief(const JsonValue& value) {
  if (value.is(ValueKind::kNumber) || value.is(ValueKind::kText)) return value.text;
  const bool named = value.is(ValueKind::kObject);
  if (!named && !value.is(ValueKind::kList)) return shown_value(value);
  std::string text;
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    text += i == 0 ? "" : ", ";
    text += (named ? value.names[i] + ": " : "") + value_in_brief(value.items[i]);
  }
  return named ? "{" + text + "}" : "[" + text + "]";
}

WrittenField written_field(const std::string& name, const JsonValue& value) {
  WrittenField field{name, value.kind, value.text};
  if (value.is(ValueKind::kList) || value.is(ValueKind::kObject)) {
    field.kind = ValueKind::kText;
    if (characters::in_small_letters(name) == "entries") field.entries = written_entries(value);
    field.text =
        field.entries.empty() ? value_in_brief(value) : entries_in_brief(field.entries, ":");
  }
  if (field.kind == ValueKind::kText)
    field.text = characters::shortened(field.text, kLongestWrittenText);
  return field;
}

}  // namespace

std::string entries_in_brief(const std::vector<WrittenEntry>& entries, const char* between) {
  constexpr std::size_t kListed = 3;
  const auto name = [between](const WrittenEntry& one) { return one.index + between + one.term; };
  std::string text;
  if (entries.size() > kListed) {
    text = name(entries.front()) + " … " + name(entries.back());
  } else {
    for (const WrittenEntry& entry : entries) text += (text.empty() ? "" : " ") + name(entry);
  }
  return characters::shortened(text, kLongestWrittenText);
}

// The context of such a message holds its JSON.
bool is_of_own_core(const raft::Message& message) {
  const std::string_view context = message.context;
  return context.starts_with("{\"") && context.find("\"msg_type\":") != std::string_view::npos;
}

std::vector<WrittenField> written_fields(const raft::Message& message) {
  std::vector<WrittenField> fields;
  if (!is_of_own_core(message)) return fields;
  const Result<JsonValue> object = parse_json_object(message.context);
  if (!object) return fields;
  for (std::size_t i = 0; i < object->items.size(); ++i)
    fields.push_back(written_field(object->names[i], object->items[i]));
  const auto rank = [](const WrittenField& field) {
    return std::find(kLeadingNames.begin(), kLeadingNames.end(), field.name);
  };
  std::stable_sort(fields.begin(), fields.end(),
                   [&](const WrittenField& a, const WrittenField& b) { return rank(a) < rank(b); });
  return fields;
}

std::vector<WrittenField> written_fields(const TraceRecord& line) {
  std::vector<WrittenField> fields;
  const Result<JsonValue> whole = parse_json_object(line.json);
  if (!whole) return fields;
  const bool nested = (*whole)["written"].is(ValueKind::kObject);
  const JsonValue& object = nested ? (*whole)["written"] : *whole;
  for (std::size_t i = 0; i < object.items.size(); ++i) {
    const std::string name = characters::in_small_letters(object.names[i]);
    // A line's `term` is that of its node.
    const bool of_node =
        name == "term" && (line.message_term || line.known != sim::FactKind::kSend);
    if (!nested && (of_node || std::count(kNamesOfLine.begin(), kNamesOfLine.end(), name) > 0))
      continue;
    if (&object[object.names[i]] != &object.items[i]) continue;  // the last of a name counts
    JsonValue value = object.items[i];
    if (const Result<std::string> bytes = value.bytes(""); bytes) value.text = *bytes;
    fields.push_back(written_field(object.names[i], value));
  }
  return fields;
}

}  // namespace check
