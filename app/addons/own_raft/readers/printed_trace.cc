// Applies rules to printed lines, and writes the lines of a trace.
#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

#include "app/addons/own_raft/readers/clock_time.h"
#include "app/addons/own_raft/readers/print_rules.h"
#include "app/addons/own_raft/readers/rule_fields.h"
#include "app/addons/own_raft/readers/trace_lines.h"
#include "app/checking/readers/json_lines.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/os/system.h"

namespace check {
namespace {

using Values = std::map<std::string, std::string, std::less<>>;

// Only this many bytes of a line are matched. Lines that are meant for people are much shorter.
constexpr std::size_t kMostLooked = 4000;
constexpr std::size_t kMostDigitsOfNode = 3;

// Returns the line without terminal colour codes.
std::string plain(std::string_view line) {
  std::string out;
  line = line.substr(0, kMostLooked);
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] != '\x1b') {
      out += line[i];
      continue;
    }
    if (i + 1 >= line.size() || line[i + 1] != '[') continue;
    i += 2;
    while (i < line.size() && (line[i] < '@' || line[i] > '~')) ++i;
  }
  // Logs that were copied from a web page have no-break spaces, which no pattern expects.
  return characters::with_plain_blanks(out);
}

// Converts a role such as "PreCandidate" to its spelling in a trace.
std::string role_word(std::string text) {
  text = characters::in_small_letters(text);
  return text == "precandidate" ? "pre-candidate" : text;
}

// JSON allows no leading zeros and no trailing point in a number.
std::string plain_number(std::string_view digits) {
  if (digits.ends_with('.')) digits.remove_suffix(1);
  const auto first = digits.find_first_not_of('0');
  if (first == std::string::npos) return "0";
  return (digits[first] == '.' ? "0" : "") + std::string(digits.substr(first));
}

// etcd prints the same id in decimal and in hexadecimal. Returns an empty text for any other word.
std::string decimal_of(std::string_view hexadecimal) {
  std::uint64_t number = 0;
  const char* end = hexadecimal.data() + hexadecimal.size();
  const auto read = std::from_chars(hexadecimal.data(), end, number, 16);
  return read.ec == std::errc() && read.ptr == end ? std::to_string(number) : "";
}

// Returns nullopt if the pattern does not match. Blanks out what it captures in `unmatched`, which
// is empty or as long as the text.
std::optional<Values> values_of(const PrintRule& rule, std::string_view text,
                                std::string& unmatched) {
  const auto caught = rule.pattern.find(text);
  if (!caught) return std::nullopt;
  Values values(rule.fields.begin(), rule.fields.end());
  for (std::size_t i = 0; i < caught->size(); ++i) {
    const auto& group = (*caught)[i];
    if (!group) continue;
    values.emplace(rule.pattern.names()[i], *group);
    const auto at = static_cast<std::size_t>(group->data() - text.data());
    if (at < unmatched.size()) unmatched.replace(at, group->size(), group->size(), ' ');
  }
  return values;
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool is_event_rule(const PrintRule& rule) { return rule.kind != "line" && rule.kind != "file"; }

class Printer {
 public:
  // If `names` is set, a server may be a word instead of a number.
  Printer(const PrintRules& rules, const ServerGroups& groups, LongNumbers servers, bool names)
      : rules_(rules), groups_(groups), servers_(std::move(servers)), names_(names) {
    out_.used.resize(rules.rules.size());
  }

  Status read(std::string_view printed, std::string_view name) {
    RAFT_TRY(apply_file_rules(printed, name));
    std::uint64_t last = 0;
    return for_each_line(printed, [&](std::uint64_t number, std::string_view line) -> Status {
      for (; last + 1 < number; ++last) out_.text += '\n';
      last = number;
      ++out_.lines;
      take_line(number, line);
      return ok();
    });
  }

  // Reads only the lines with these numbers, in this order.
  Status read(std::string_view printed, std::string_view name,
              const std::vector<std::uint64_t>& numbers) {
    RAFT_TRY(apply_file_rules(printed, name));
    std::vector<std::string_view> lines;
    RAFT_TRY(for_each_line(printed, [&](std::uint64_t number, std::string_view line) {
      lines.resize(number);
      lines.back() = line;
      return ok();
    }));
    for (const std::uint64_t number : numbers) take_line(number, lines[number - 1]);
    return ok();
  }

  // Returns true if some field was read as a server's name, although every line comes from a server
  // with a number. That name is then probably an ordinary word.
  bool took_stray_word() const { return other_is_named_ && !own_is_named_; }
  // Returns true if a name turned out to be a long number of a later line, in hexadecimal.
  bool took_number_for_name() const {
    return std::any_of(words_.begin(), words_.end(), [&](const std::string& word) {
      return servers_.contains(decimal_of(word));
    });
  }
  PrintedTrace take_trace() { return std::move(out_); }
  LongNumbers take_servers() { return std::move(servers_); }

 private:
  struct Server {
    bool printed = false;  // it has had a line in this run
    std::string term;      // its last printed term; empty if there is none
    std::string voted_in;  // the last term in which it granted a vote to another server
  };

  void take_line(std::uint64_t number, std::string_view printed) {
    const std::string line = plain(printed);
    number_ = number;
    unmatched_ = line;
    keep_unread(number, take(line));
    out_.text += '\n';
  }

  // Returns the values that a rule captures, or nullopt if it does not match or a value is invalid.
  std::optional<Values> apply(std::size_t place, std::string_view text) {
    const PrintRule& rule = rules_.rules[place];
    auto values = values_of(rule, text, unmatched_);
    if (!values) return values;
    for (const auto& [field, value] : *values) {
      const std::string_view expected = expected_instead(form_of(field, rule.kind), value, names_);
      if (expected.empty()) continue;
      unread_.push_back({rule.line, 0, 1, field, value, expected, false});
      return std::nullopt;
    }
    out_.used[place] = true;
    return values;
  }

  static FieldForm form_of(std::string_view field, std::string_view kind) {
    return form_of_field(field, kind).value_or(FieldForm::kText);
  }

  // Tries each `file` rule on the file's name, then on its path, then on its lines, until it
  // matches.
  Status apply_file_rules(std::string_view printed, std::string_view path) {
    const std::string_view name = path.substr(path.find_last_of(os::kSeparators) + 1);
    for (std::size_t i = 0; i < rules_.rules.size(); ++i) {
      if (rules_.rules[i].kind != "file") continue;
      std::optional<Values> values = apply(i, name);
      if (!values) values = apply(i, path);
      keep_unread(0, values.has_value());
      RAFT_TRY(for_each_line(printed, [&](std::uint64_t number, std::string_view line) {
        if (!values) values = apply(i, plain(line));
        keep_unread(number, false);
        return ok();
      }));
      if (values) of_file_.merge(*values);
    }
    return ok();
  }

  // Converts one printed line. Returns false if an invalid value may have cost the trace an event
  // or a field (see UnreadValue::harmless).
  bool take(const std::string& line) {
    Values common;
    for (std::size_t i = 0; i < rules_.rules.size(); ++i) {
      if (rules_.rules[i].kind != "line") continue;
      if (auto values = apply(i, line)) common.merge(*values);
    }
    common.insert(of_file_.begin(), of_file_.end());
    const std::size_t of_line_rules = unread_.size();
    const bool common_is_whole = std::all_of(unread_.begin(), unread_.end(), [&](const auto& one) {
      return common.contains(one.field);
    });
    bool is_event = false;
    for (std::size_t i = 0; i < rules_.rules.size(); ++i) {
      const PrintRule& rule = rules_.rules[i];
      auto values = is_event_rule(rule) ? apply(i, line) : std::nullopt;
      if (!values) continue;
      if (rule.kind == "skip") return true;
      is_event = is_event || rule.kind != "note";
      values->insert(common.begin(), common.end());
      if (!write_line(rule.kind, *std::move(values), line)) continue;
      ++out_.events;
      return common_is_whole || rule.kind == kRunKind || rule.kind == "note";
    }
    if (is_event) ++out_.without_server;
    // A line that matches no rule becomes a note, so that it is still shown.
    if (write_line("note", std::move(common), line)) ++out_.words;
    return !is_event && unread_.size() == of_line_rules;
  }

  void keep_unread(std::uint64_t line, bool harmless) {
    for (UnreadValue& value : std::exchange(unread_, {})) {
      const auto known = std::find_if(out_.unread.begin(), out_.unread.end(), [&](const auto& one) {
        return one.rule_line == value.rule_line && one.harmless == harmless;
      });
      if (known != out_.unread.end()) {
        ++known->lines;
        continue;
      }
      value.line = line;
      value.harmless = harmless;
      out_.unread.push_back(std::move(value));
    }
  }

  // Writes one trace line. Returns false if no rule has named the server.
  bool write_line(std::string kind, Values values, const std::string& line) {
    if (kind == kRunKind) values.insert_or_assign("node", "0");
    const auto node = values.find("node");
    if (node == values.end()) return false;
    own_is_named_ = own_is_named_ || !is_digits(node->second) || is_long(node->second);
    const auto tick = values.find("tick");
    const bool timed = tick != values.end() && set_tick(tick->second, line);
    const json::Value own = json_of(FieldForm::kNode, node->second);
    if (const auto found = groups_.find(own.text()); found != groups_.end() && kind != kRunKind)
      values.try_emplace("group", found->second);
    const auto group = values.find("group");
    Server& server = known_[{group == values.end() ? "" : group->second, node->second}];
    const auto term = values.find("term");
    const bool has_term = term != values.end();
    // A server prints its start message again after every crash. If `run` lines separate the runs,
    // treat each further start within a run as a restart.
    if (kind == "start" && out_.titles > 0 && server.printed && !has_term) kind = "restart";
    if (kind == "start") server = {};
    server.printed = true;
    if (has_term) server.term = json_of(FieldForm::kTerm, term->second).text();
    const std::string no_term = kind == kRunKind ? "0" : "null";
    json::Object out{{"tick", tick_},
                     {"node", own},
                     {"kind", kind},
                     {"term", json::raw(has_term ? server.term : no_term)}};
    if (kind == "role" && has_term && may_be_early(server, values)) out.add("term_guessed", true);
    if (kind == "vote" && values.contains("candidate") && values["candidate"] != node->second) {
      server.voted_in = server.term;
    }
    add_entry(values, out);
    for (const auto& [name, value] : values) {
      if (name == "tick" || name == "node" || name == "term") continue;
      const FieldForm form = form_of(name, kind);
      const bool end = form == FieldForm::kChoice && (name == "from" || name == "to");
      if (end && is_nobody(value)) continue;
      out.add(name, json_of(form, name == "role" ? role_word(value) : value));
    }
    if (!values.contains("reason")) out.add("reason", line);
    out_.text += out.text();
    keep_shown(kind, own.text(), values, timed);
    if (kind == kRunKind) {
      ++out_.titles;
      known_.clear();
    }
    return true;
  }

  void keep_shown(const std::string& kind, std::string node, const Values& values, bool timed) {
    const auto value = [&](std::string_view field) {
      const auto found = values.find(field);
      return found == values.end() ? std::string() : found->second;
    };
    PrintedLine& shown = out_.shown.emplace_back();
    shown.number = number_;
    shown.kind = kind;
    shown.node = std::move(node);
    shown.group = value("group");
    shown.term = scaled_number(value("term"), 0);
    shown.commit = scaled_number(value("commit"), 0);
    shown.time = time_;
    shown.timed = timed;
    shown.counted = counted_;
    for (const char* field : {"from", "to", "candidate"}) {
      const std::string peer = value(field);
      if (!peer.empty() && form_of(field, kind) == FieldForm::kChoice && !is_nobody(peer))
        shown.peers.push_back(server(peer).text());
    }
    shown.canvasses = (kind == "send" && value("type") == "vote") || value("from") == value("node");
    shown.votes_for_other = kind == "vote" && truth_of(value("granted")) == true &&
                            truth_of(value("pre_vote")) != true && !shown.peers.empty() &&
                            shown.peers.back() != shown.node;
    if (kind != "role") return;
    shown.role = role_word(value("role"));
    shown.unmatched = unmatched_;
  }

  // Many programs print "starts an election" before they raise the term. So distrust a candidate's
  // printed term if it has already voted for another server in that term.
  static bool may_be_early(const Server& server, const Values& values) {
    const auto role = values.find("role");
    const bool candidate = role != values.end() && role_word(role->second) == "candidate";
    return candidate && server.voted_in == server.term;
  }

  // The first time in a file sets the format. A line whose time has another format gets the time of
  // the previous line, and the result is false.
  bool set_tick(const std::string& time, std::string_view line) {
    const auto clock = is_counted_time(time) ? std::nullopt : read_clock_time(time);
    const auto form = clock ? std::optional(clock->period) : std::nullopt;
    if (std::exchange(has_tick_, true) && form != tick_form_) return false;
    tick_form_ = form;
    if (clock) {
      tick_ = time;
      time_ = *clock;
      const std::string_view before = line.substr(0, line.find(time));
      out_.without_date |= is_time_of_day(*clock) && before.size() < line.size() &&
                           std::count_if(before.begin(), before.end(), is_digit) > 1;
    } else {
      const std::string power =
          rules_.tick_power == 0 ? "" : "e" + std::to_string(rules_.tick_power);
      tick_ = json::raw(plain_number(time) + power);
      // The fraction may be finer than a tick, but a large number leaves no room for it.
      const auto fine = scaled_number(time, 6);
      const std::uint64_t whole = scaled_number(time, 0).value_or(0);
      constexpr std::uint64_t kUnixFrom = 1'200'000'000, kFineBelow = 1'000'000'000'000;
      time_ = {{whole < kFineBelow ? fine.value_or(0) : whole}, {}};
      counted_ = whole < kUnixFrom;
    }
    return true;
  }

  void add_entry(Values& values, json::Object& out) {
    const auto entry = values.find("entry");
    if (entry == values.end()) return;
    const auto own = values.find("entry_term");
    json::List item{json_of(FieldForm::kIndex, entry->second),
                    own == values.end() ? nullptr : json_of(FieldForm::kTerm, own->second)};
    if (values.contains("content")) item.add(values["content"]);
    out.add("entries", json::List().add(item));
    values.erase("entry");
    values.erase("entry_term");
    values.erase("content");
  }

  static bool is_nobody(const std::string& value) {
    return is_negative(value) || means_nobody(value);
  }
  static bool is_long(const std::string& digits) {
    return plain_number(digits).size() > kMostDigitsOfNode;
  }

  json::Value json_of(FieldForm form, const std::string& value) {
    switch (form) {
      case FieldForm::kNode:
        return server(value);
      case FieldForm::kChoice:
        return is_nobody(value) ? json::Value(-1) : server(value);
      case FieldForm::kNodes:
        return list_of(value);
      case FieldForm::kIndex:
        return json::raw(is_negative(value) ? "-1" : plain_number(value));
      case FieldForm::kTerm:
        return json::raw(is_negative(value) ? "0" : plain_number(value));
      case FieldForm::kNumber:
      case FieldForm::kTime:
        return json::raw(plain_number(value));
      case FieldForm::kTruth:
        return truth_of(value) == true;
      case FieldForm::kText:
        break;
    }
    return value;
  }

  // Members of a real cluster have random 64-bit ids. They get small numbers in order of
  // appearance.
  json::Value server(const std::string& name) {
    if (!is_digits(name)) {
      if (const auto same = servers_.find(decimal_of(name)); same != servers_.end()) {
        return same->second;
      }
      words_.insert(name);
      other_is_named_ = true;
      return name;
    }
    std::string number = plain_number(name);
    if (!is_long(number)) return json::raw(number);
    return servers_.try_emplace(number, servers_.size() + 1).first->second;
  }

  // If the servers are numbered, any character but a digit separates the items of the list.
  json::List list_of(const std::string& value) {
    constexpr std::string_view kSeparators = " \t,;[](){}\"'";
    json::List list;
    std::string item;
    for (const char c : value + ' ') {
      if (names_ ? kSeparators.find(c) == std::string_view::npos : is_digit(c)) {
        item += c;
      } else if (!item.empty()) {
        list.add(server(std::exchange(item, {})));
      }
    }
    return list;
  }

  const PrintRules& rules_;
  const ServerGroups& groups_;
  LongNumbers servers_;
  bool names_;
  PrintedTrace out_;
  Values of_file_;
  std::vector<UnreadValue> unread_;  // the invalid values of the current line
  json::Value tick_ = 0;             // the most recent time
  ClockTime time_;                   // the same, for comparisons
  bool counted_ = false;
  std::uint64_t number_ = 0;  // of the current line
  std::string unmatched_;     // the current line, with blanks where rules have captured something
  bool has_tick_ = false;
  std::optional<sim::Duration> tick_form_;  // the clock's period; nullopt: times are plain numbers
  std::map<std::pair<std::string, std::string>, Server> known_;  // by group and name
  std::set<std::string> words_;  // the servers' names that are no numbers
  bool own_is_named_ = false;
  bool other_is_named_ = false;
};

}  // namespace

Result<PrintedTrace> trace_of_print(const PrintRules& rules, std::string_view printed,
                                    LongNumbers& servers, std::string_view name,
                                    const ServerGroups& groups) {
  // Only the whole file shows whether servers have names. Assume that they do, and read it again if
  // they do not.
  for (bool names = true;;) {
    Printer printer(rules, groups, servers, names);
    RAFT_TRY(printer.read(printed, name));
    if (names && printer.took_stray_word()) {
      names = false;
      continue;
    }
    const bool again = printer.took_number_for_name();
    servers = printer.take_servers();
    if (again) continue;
    PrintedTrace trace = printer.take_trace();
    if (reads_times(rules)) trace.order = order_of(trace.shown);
    if (trace.order.numbers.empty()) return trace;
    // What a line means depends on the lines before it, so read them again.
    Printer in_order(rules, groups, servers, names);
    RAFT_TRY(in_order.read(printed, name, trace.order.numbers));
    PrintedTrace ordered = in_order.take_trace();
    trace.text = std::move(ordered.text);
    trace.shown = std::move(ordered.shown);
    return trace;
  }
}

}  // namespace check
