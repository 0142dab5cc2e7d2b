// Printed lines as a trace: rules say which words mean which event (docs/trace-your-own.md).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/checking/readers/pattern.h"
#include "raft/result.h"

namespace check {

// One line of rules: KIND FIELD=VALUE … : PATTERN
struct PrintRule {
  // Of a trace, or `skip`. What a `line` rule catches belongs to every event of the line, what a
  // `file` rule catches to every event of the file.
  std::string kind;
  std::vector<std::pair<std::string, std::string>> fields;
  Pattern pattern;
  std::uint64_t line = 0;  // where it stands
  std::string other;  // "column 9 has a dash – (U+2013)": in the pattern; empty: nothing such
};

struct PrintRules {
  std::vector<PrintRule> rules;
  int tick_power = 0;  // what is printed as time, times ten to this, are ticks
};

// Ready ones: "dslogs", "etcd"; nullopt: there are none of that name.
std::optional<std::string_view> ready_rules(std::string_view name);
// Errors: kInvalidArgument, "line N: …".
Result<PrintRules> read_print_rules(std::string_view text);

// A rule has matched, but one of its values is not what the field takes.
struct UnreadValue {
  std::uint64_t rule_line = 0;
  std::uint64_t line = 0;   // the first printed line where it happened
  std::uint64_t lines = 0;  // in how many it did
  std::string field, value;
  std::string_view expected;
  bool harmless = false;  // another rule has read the line, or it is no event anyway
};

struct PrintedTrace {
  std::string text;  // as many lines as were printed; those that tell nothing are empty
  std::uint64_t lines = 0, events = 0, words = 0;  // words: shown, but no rule knows them
  std::vector<bool> used;                          // for each rule: it has found something
  std::uint64_t titles = 0;                        // events of kind `run`, which are no server's
  std::uint64_t without_server = 0;                // events of which no rule names the server
  std::vector<UnreadValue> unread;                 // one for each rule and `harmless`
};

// Servers whose numbers are too long for a trace, and what they have there instead.
using LongNumbers = std::map<std::string, std::uint64_t>;

// `servers`: of the files before, which it adds to. `name`: of the file, for `file` rules. Errors:
// kInvalidArgument for a file above the limits of a trace.
Result<PrintedTrace> trace_of_print(const PrintRules& rules, std::string_view printed,
                                    LongNumbers& servers, std::string_view name = {});

}  // namespace check
