#include "app/addons/own_raft/readers/trace_lines.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/addons/own_raft/readers/plain_json.h"
#include "app/addons/own_raft/trace_checks/trace_doubts.h"
#include "app/checking/readers/json_lines.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;
using sim::FactKind;

constexpr std::array<std::string_view, 6> kRoles = {"follower", "pre-candidate", "candidate",
                                                    "leader",   "learner",       "none"};
constexpr std::array<std::string_view, 8> kTypes = {
    "vote",      "vote-reply",      "append",   "append-reply",
    "heartbeat", "heartbeat-reply", "snapshot", "snapshot-reply"};

// Returns the word in `words` that `text` means, such as "leader" for "Leader". Returns any other
// text unchanged.
template <std::size_t kCount>
std::string one_of(const std::array<std::string_view, kCount>& words, std::string text) {
  if (text.empty() || std::find(words.begin(), words.end(), text) != words.end()) return text;
  const std::string meant = meant_word(text);
  const bool known = std::find(words.begin(), words.end(), meant) != words.end();
  return known ? meant : text;
}

// Commands and requests count as custom kinds: they are shown, but not checked.
std::optional<FactKind> kind_of(std::string_view word) {
  const auto kind = fact_kind_of(word);
  return kind == FactKind::kCommand || kind == FactKind::kRequest ? std::nullopt : kind;
}

bool is_below_0(const JsonValue& value) {
  return value.is(Kind::kNumber) && value.text.starts_with('-');
}

// Returns 7 for "c7", and nullopt for a value of any other form.
std::optional<std::uint64_t> client_number(const JsonValue& value) {
  const bool fits = value.is(Kind::kText) && value.text.starts_with('c') &&
                    value.text.find_first_not_of("0123456789", 1) == std::string::npos;
  return fits ? scaled_number(std::string_view(value.text).substr(1), 0) : std::nullopt;
}

// Reads a server's number or name.
Result<raft::NodeId> read_server(const JsonValue& value, std::string_view key, ServerNames& names) {
  if (!value.is(Kind::kText)) {
    RAFT_TRY_ASSIGN(const std::uint64_t number, value.number(key));
    return raft::NodeId{number};
  }
  if (value.text.find_first_not_of("0123456789") == std::string::npos) {
    const auto number = scaled_number(value.text, 0);
    if (number && *number <= kMaxTraceNode) return raft::NodeId{*number};
  }
  if (is_server_name(value.text)) return names.id_of(value.text);
  return Error{Code::kCorruption, "'" + std::string(key) +
                                      "' must be a server's number or one word, found " +
                                      shown_value(value)};
}

bool is_too_high(raft::NodeId id) {
  return id.value > kMaxTraceNode && !ServerNames::is_provisional(id);
}

// Many logs begin with a dummy entry 0, so that they are never empty. Its fields may hold anything.
TraceEntry entry_0(const JsonValue& item) {
  TraceEntry entry;
  if (const auto term = item.items[1].number("term")) entry.term.value = *term;
  entry.text_unknown = item.items.size() < 3 || item.items[2].is(Kind::kNull);
  if (!entry.text_unknown) entry.text = item.items[2].text;
  return entry;
}

// Finds the members of an object quickly. A line is asked for forty, and has fewer than half of
// them.
class MemberIndex {
 public:
  explicit MemberIndex(const JsonValue& object) : object_(object) {
    for (std::size_t i = 0; i < object.names.size(); ++i) {
      std::uint8_t& place = places_[place_of(object.names[i])];
      place = place == 0 && i + 1 < kSeveral ? static_cast<std::uint8_t>(i + 1) : kSeveral;
    }
  }

  const JsonValue& operator[](std::string_view name) const {
    const std::uint8_t place = places_[place_of(name)];
    if (place == kSeveral) return object_[name];
    return place != 0 && object_.names[place - 1U] == name ? object_.items[place - 1U] : absent_;
  }

 private:
  static constexpr std::uint8_t kSeveral = 255;
  static std::size_t place_of(std::string_view name) {
    return name.empty()
               ? 0
               : (name.size() * 37 + static_cast<std::uint8_t>(name.front() * 11 + name.back())) %
                     256;
  }

  const JsonValue& object_;
  std::array<std::uint8_t, 256> places_{};  // 1 + the member's position; 0: no such name
  JsonValue absent_;
};

// Reads the fields of one line and remembers the first error.
class Fields {
 public:
  Fields(const MemberIndex& object, ServerNames& names) : object_(object), names_(names) {}

  template <class T>
  void number(std::string_view key, std::optional<T>& out) {
    number(object_[key], key, out);
  }
  template <class T>
  void number(const JsonValue& value, std::string_view key, std::optional<T>& out) {
    if (value.is(Kind::kAbsent) || value.is(Kind::kNull)) return;
    const auto read = value.number(key);
    if (!read) return fail(read.error());
    out = T{*read};
  }

  // Reads an index or a term. A negative number becomes `before_log`, because many programs print
  // -1 for the position before the first entry.
  template <class T>
  void place(std::string_view key, std::optional<T>& out, T before_log) {
    const JsonValue& value = object_[key];
    if (!is_below_0(value)) return number(value, key, out);
    out = before_log;
  }

  // Reads a server, or a value that means nobody.
  void choice(std::string_view key, std::optional<raft::NodeId>& out) {
    const JsonValue& value = object_[key];
    if (value.is(Kind::kAbsent) || value.is(Kind::kNull)) return;
    if (is_below_0(value) || (value.is(Kind::kText) && means_nobody(value.text))) {
      out = kNobody;
      return;
    }
    const auto read = read_server(value, key, names_);
    if (!read) return fail(read.error());
    out = *read;
  }

  void flag(std::string_view key, std::optional<bool>& out) {
    const JsonValue& value = object_[key];
    if (value.is(Kind::kAbsent) || value.is(Kind::kNull)) return;
    if (!value.is(Kind::kTrue) && !value.is(Kind::kFalse)) {
      return fail({Code::kCorruption, "'" + std::string(key) + "' must be true or false, found " +
                                          shown_value(value)});
    }
    out = value.is(Kind::kTrue);
  }

  std::string text(std::string_view key) {
    const JsonValue& value = object_[key];
    if (value.is(Kind::kAbsent) || value.is(Kind::kNull)) return {};
    auto read = value.bytes(key);
    if (!read) return fail(read.error()), std::string();
    return *std::move(read);
  }

  void endpoint(std::string_view key, std::optional<sim::Endpoint>& out) {
    const JsonValue& value = object_[key];
    if (value.is(Kind::kAbsent) || value.is(Kind::kNull)) return;
    // "c7" is read as a client, but may later turn out to be the name of a server.
    const auto client = client_number(value);
    if (client && !names_.find(value.text)) {
      out = sim::Endpoint{{}, *client};
      return;
    }
    const auto server = read_server(value, key, names_);
    if (!server) return fail(no_endpoint(key, shown_value(value)));
    out = sim::Endpoint{*server, 0};
  }

  void entries(std::vector<TraceEntry>& out) {
    const JsonValue& list = object_["entries"];
    if (list.is(Kind::kAbsent) || list.is(Kind::kNull)) return;
    const Error error{Code::kCorruption, "'entries' must be a list of [index, term, content]"};
    if (!list.is(Kind::kList)) return fail(error);
    for (const JsonValue& item : list.items) {
      if (!item.is(Kind::kList) || item.items.size() < 2 || item.items.size() > 3) {
        return fail(error);
      }
      if (is_below_0(item.items[0])) continue;
      const auto index = item.items[0].number("index");
      if (index && *index == 0) {
        if (out.empty()) out.push_back(entry_0(item));
        continue;
      }
      const auto term = item.items[1].is(Kind::kNull) ? Result<std::uint64_t>(std::uint64_t{0})
                                                      : item.items[1].number("term");
      if (!index || !term) {
        return fail(
            {error.code, error.message + ", found " + shown_value(item.items[index ? 1 : 0])});
      }
      TraceEntry entry{{*index}, {*term}, {}};
      entry.text_unknown = item.items.size() < 3 || item.items[2].is(Kind::kNull);
      if (!entry.text_unknown) {
        const JsonValue& content = item.items[2];
        if (!content.is(Kind::kText) && !content.is(Kind::kNumber)) return fail(error);
        entry.text = content.text;
      }
      if (out.size() == 1 && out.front().index.value == 0 && entry.index.value != 1) out.clear();
      if (!out.empty() && entry.index.value != out.back().index.value + 1) {
        return fail({Code::kCorruption, "the indexes in 'entries' must follow each other"});
      }
      out.push_back(std::move(entry));
    }
  }

  void nodes(std::string_view key, std::vector<raft::NodeId>& out) {
    const JsonValue& list = object_[key];
    if (list.is(Kind::kAbsent) || list.is(Kind::kNull)) return;
    const Error error{Code::kCorruption, "'" + std::string(key) + "' must be a list of nodes"};
    if (!list.is(Kind::kList)) return fail(error);
    for (const JsonValue& item : list.items) {
      const auto id = read_server(item, key, names_);
      if (!id || is_too_high(*id)) {
        return fail({error.code, error.message + ", found " + shown_value(item)});
      }
      out.push_back(*id);
    }
    std::sort(out.begin(), out.end());
    out.erase(std::unique(out.begin(), out.end()), out.end());
  }

  // A line states a configuration only if it lists voters.
  void config(std::optional<raft::ConfState>& out) {
    raft::ConfState config;
    nodes("voters", config.voters);
    nodes("outgoing", config.outgoing);
    nodes("learners", config.learners);
    nodes("learners_next", config.learners_next);
    if (!config.voters.empty()) out = std::move(config);
  }

  void fail(Error error) {
    if (status_) status_ = std::move(error);
  }
  const Status& status() const { return status_; }

 private:
  const MemberIndex& object_;
  ServerNames& names_;
  Status status_ = ok();
};

// Reads the optional fields of a line whose kind is known.
Status read_fields(const MemberIndex& object, ServerNames& names, TraceRecord& record) {
  Fields fields(object, names);
  fields.number("id", record.id);
  fields.number("cause", record.cause);
  fields.number("event", record.event);
  record.reason = fields.text("reason");
  if (object["role"].is(Kind::kText)) record.role = one_of(kRoles, fields.text("role"));
  fields.choice("vote", record.vote);
  fields.place("commit", record.commit, kBeforeLog);
  fields.place("applied", record.applied, kBeforeLog);
  fields.place("last", record.last, kBeforeLog);
  fields.choice("candidate", record.candidate);
  fields.flag("granted", record.granted);
  fields.flag("under_lease", record.under_lease);
  fields.flag("pre_vote", record.pre_vote);
  fields.entries(record.entries);
  if (record.known == FactKind::kTruncate) fields.place("from", record.from_index, kBeforeLog);
  fields.place("index", record.index, kBeforeLog);
  fields.place("entry_term", record.entry_term, raft::Term{});
  fields.place("leader_commit", record.leader_commit, kBeforeLog);
  fields.number("message", record.message);
  record.type = one_of(kTypes, fields.text("type"));
  if (record.known != FactKind::kTruncate) fields.endpoint("from", record.from);
  fields.endpoint("to", record.to);
  fields.flag("reject", record.reject);
  fields.number("message_term", record.message_term);
  fields.number("stored_term", record.stored_term);
  fields.choice("stored_vote", record.stored_vote);
  fields.config(record.config);
  fields.nodes("holders", record.holders);
  fields.choice("counted", record.counted);
  record.term_guessed = object["term_guessed"].is(Kind::kTrue);
  return fields.status();
}

// A kind with another spelling, such as "ROLE", is accepted if its fields are valid. Otherwise it
// counts as a custom kind.
Status read_known(const MemberIndex& object, ServerNames& names, TraceRecord& record) {
  record.known = kind_of(record.kind);
  if (record.known) return read_fields(object, names, record);
  const std::string meant = meant_word(record.kind);
  TraceRecord other = record;
  other.known = kind_of(meant);
  if (!other.known || !read_fields(object, names, other)) return ok();
  record = std::move(other);
  record.kind = meant;
  return ok();
}

// A compaction is drawn, but not checked. Without both numbers, it is a line of a custom kind.
void read_compaction(const MemberIndex& object, TraceRecord& record) {
  const auto index = object["index"].number(""), term = object["entry_term"].number("");
  if (!index || !term) return;
  record.index = raft::Index{*index};
  record.entry_term = raft::Term{*term};
}

// Older traces may use the same names for fields of their own, so a value of another form is no
// error here.
void read_display_fields(const MemberIndex& object, TraceRecord& record) {
  const auto small_number = [](const JsonValue& value) -> std::optional<std::uint64_t> {
    if (!value.is(Kind::kNumber)) return std::nullopt;
    const auto number = value.number("");
    return number && *number <= kMaxTraceNode ? std::optional(*number) : std::nullopt;
  };
  const auto text = [&object](std::string_view key) {
    return object[key].is(Kind::kText) ? object[key].text : std::string();
  };
  if (record.known == FactKind::kStart) record.first_server = small_number(object["first_server"]);
  record.source = text("source");
  if (record.kind == "compact") read_compaction(object, record);
  record.of_tester = record.kind == "tester" && record.node.value == 0;
  if (!record.of_tester) return;
  record.reason = text("reason");
  record.bookmark = object["bookmark"].is(Kind::kTrue);
  if (!object["cuts"].is(Kind::kList)) return;
  TraceCuts& cuts = record.cuts.emplace();
  for (const JsonValue& link : object["cuts"].items) {
    if (link.items.size() != 2) return record.cuts.reset();
    const auto from = small_number(link.items[0]), to = small_number(link.items[1]);
    if (!from || !to) return record.cuts.reset();
    cuts.emplace_back(raft::NodeId{*from}, raft::NodeId{*to});
  }
}

Status read_record(const MemberIndex& object, TraceClock& clock, ServerNames& names,
                   TraceRecord& record) {
  RAFT_TRY_ASSIGN(record.at, clock.read(object["tick"]));
  RAFT_TRY_ASSIGN(record.node, read_server(object["node"], "node", names));
  if (is_too_high(record.node)) {
    return Error{Code::kCorruption, "'node' is above " + std::to_string(kMaxTraceNode) +
                                        "; in quotes, " + shown_value(object["node"]) +
                                        " is a name"};
  }
  RAFT_TRY_ASSIGN(record.kind, object["kind"].bytes("kind"));
  record.term_unknown = object["term"].is(Kind::kNull);
  if (!record.term_unknown) {
    const auto term = object["term"].number("term");
    if (!term && object["term"].is(Kind::kAbsent)) {
      return Error{term.error().code, term.error().message + " (write null if it is unknown)"};
    }
    RAFT_TRY_ASSIGN(record.term.value, term);
  }
  const bool explains =
      record.kind == kRunKind || record.kind == kUnsureOrderKind || record.kind == kUnsureRunKind;
  if (explains && object["reason"].is(Kind::kText)) {
    RAFT_TRY_ASSIGN(record.reason, object["reason"].bytes("reason"));
  }
  record.group = object["group"].text;
  RAFT_TRY(read_known(object, names, record));
  read_display_fields(object, record);
  return ok();
}

}  // namespace

std::optional<FactKind> fact_kind_of(std::string_view word) {
  static const auto kNames = [] {
    std::array<std::string_view, static_cast<std::size_t>(FactKind::kNote) + 1> names;
    for (std::size_t i = 0; i < names.size(); ++i)
      names[i] = sim::fact_kind_name(static_cast<FactKind>(i));
    return names;
  }();
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    if (word.starts_with(kNames[i].front()) && kNames[i] == word) return static_cast<FactKind>(i);
  }
  return std::nullopt;
}

Error no_endpoint(std::string_view key, const std::string& found) {
  return {Code::kCorruption, "'" + std::string(key) +
                                 "' must be a node's number, or a client such as \"c1\", found " +
                                 found};
}

Status read_trace_lines(std::string_view part, Originals originals, ServerNames& names,
                        TraceLines& out) {
  JsonValue object;
  const auto read_line = [&](std::uint64_t number, std::string_view text) -> Status {
    if (!read_plain_object(text, object)) {
      auto parsed = parse_json_object(text);
      if (!parsed) {
        // A program that is killed while it writes leaves an incomplete last line.
        const bool last = text.data() + text.size() == part.data() + part.size();
        if (!last || text.front() != '{' || out.records.empty() || !is_cut_off(text))
          return parsed.error();
        out.remarks.push_back("line " + std::to_string(number) +
                              ": the file ends within it; it is left out");
        return ok();
      }
      object = *std::move(parsed);
    }
    return read_with_any_names(object, [&](const JsonValue& one) -> Status {
      TraceClock trial = out.clock;
      TraceRecord record;
      RAFT_TRY(read_record(MemberIndex(one), trial, names, record));
      out.clock = trial;
      record.plain_names = &one != &object;
      record.line = record.file_line = number;
      if (originals == Originals::kKeep) record.json = text;
      out.records.add(record);
      return ok();
    });
  };
  RAFT_TRY(for_each_line(part, read_line, out.count));
  for (auto at = part.find('\n'); at != std::string_view::npos; at = part.find('\n', at + 1))
    ++out.count;
  return ok();
}

void give_time_to_first_lines(TraceLines& lines) {
  if (lines.clock.wall_clock().empty()) return;
  PackedTrace::Reader reader(lines.records);
  const TraceRecord* timed = reader.next();
  while (timed != nullptr && timed->at.millis == 0) timed = reader.next();
  if (timed == nullptr || lines.records.front().at.millis > 0) return;
  lines.records.edit([line = timed->line, at = timed->at](TraceRecord& record) {
    if (record.line < line) record.at = at;
  });
}

}  // namespace check
