// The fields that a rule for printed lines can set or catch, and which values each of them takes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace check {

enum class FieldForm : std::uint8_t {
  kNumber,
  kIndex,   // may be below 0: before the first entry
  kTerm,    // may be below 0: before the first term
  kNode,    //
  kChoice,  // a node, or nobody
  kNodes,
  kTime,
  kTruth,
  kText,
};

// nullopt: there is no such field. `kind`: of the rule, since `from` is an index in a truncate.
std::optional<FieldForm> form_of_field(std::string_view name, std::string_view kind);

bool is_digits(std::string_view value);
bool is_negative(std::string_view value);
// "12", "12.5"; not a clock time.
bool is_counted_time(std::string_view value);
std::optional<bool> truth_of(std::string_view value);

// Empty if the field takes the value; else what it has to be: "a whole number". `names`: servers
// have names in this log, not numbers.
std::string_view expected_instead(FieldForm form, std::string_view value, bool names);

}  // namespace check
