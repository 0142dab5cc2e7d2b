// Converts a program's printed log to a trace. Rules say which words mean which event
// (docs/traces.md).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/addons/own_raft/readers/pattern.h"
#include "app/addons/own_raft/readers/printed_groups.h"
#include "app/addons/own_raft/readers/printed_order.h"
#include "raft/result.h"

namespace check {

// One line of a rules file: KIND FIELD=VALUE … : PATTERN
struct PrintRule {
  // A kind of trace line, or `skip`, `line` or `file`. The captures of a `line` rule apply to every
  // event of that line, and those of a `file` rule to every event of the file.
  std::string kind;
  std::vector<std::pair<std::string, std::string>> fields;
  Pattern pattern;
  std::uint64_t line = 0;  // its line in the rules file
  // If a character in the pattern only looks like ASCII, this is a hint for the user, such as
  // "column 9 has a dash – (U+2013)".
  std::string other;
};

struct PrintRules {
  std::vector<PrintRule> rules;
  int tick_power = 0;       // ticks = printed time * 10^tick_power
  bool terms_rise = false;  // the program never lowers the term of a running server
};

// Returns true if the rule captures or sets this field.
bool gives(const PrintRule& rule, std::string_view name);
// Rules without times take the order of the lines for granted.
bool reads_times(const PrintRules& rules);

// Returns the built-in rules "dslogs" or "etcd", or nullopt for any other name.
std::optional<std::string_view> ready_rules(std::string_view name);
// Returns the names of the built-in rules that find a server's event in this printed log.
std::vector<std::string_view> ready_rules_for(std::string_view printed);
// Errors: kInvalidArgument, "line N: …".
Result<PrintRules> read_print_rules(std::string_view text);

// A rule has matched, but one of its values is not valid for the field.
struct UnreadValue {
  std::uint64_t rule_line = 0;
  std::uint64_t line = 0;   // the first printed line where it happened
  std::uint64_t lines = 0;  // the number of lines where it happened
  std::string field, value;
  std::string_view expected;
  bool harmless = false;  // another rule has read the line, or the line is not an event
};

struct PrintedTrace {
  // One line for each printed line; empty if the line gave no event. If `order` has numbers, there
  // is one line for each of them instead.
  std::string text;
  LineOrder order;
  std::vector<PrintedLine> shown;  // the lines that have a server or begin a run, oldest first
  bool without_date = false;       // a time was read without the date that stands before it
  std::uint64_t lines = 0, events = 0, words = 0;  // `words`: unmatched lines, kept as notes
  std::vector<bool> used;                          // for each rule, whether it has matched
  std::uint64_t titles = 0;          // events of kind `run`, which belong to no server
  std::uint64_t without_server = 0;  // events for which no rule names the server
  std::vector<UnreadValue> unread;   // at most two per rule: one harmless and one not
};

// Maps server numbers that are too long for a trace to their short replacements.
using LongNumbers = std::map<std::string, std::uint64_t>;

// Converts one printed log to a trace. `servers` holds the long server numbers from earlier files,
// and this call adds to it. `name` is the file's name, for `file` rules. `groups` is for lines to
// which no rule gives a group. Errors: kInvalidArgument if the file exceeds the limits of a trace.
Result<PrintedTrace> trace_of_print(const PrintRules& rules, std::string_view printed,
                                    LongNumbers& servers, std::string_view name = {},
                                    const ServerGroups& groups = {});

}  // namespace check
