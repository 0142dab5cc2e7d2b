// The fields that a print rule can set or capture, and the values that each field accepts.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace check {

enum class FieldForm : std::uint8_t {
  kNumber,
  kIndex,  // a negative value means before the first entry
  kTerm,   // a negative value means before the first term
  kNode,
  kChoice,  // a node, or nobody
  kNodes,
  kTime,
  kTruth,
  kText,
};

// Returns nullopt if there is no such field. It needs the rule's `kind`, because `from` is an index
// in a truncate and a node elsewhere.
std::optional<FieldForm> form_of_field(std::string_view name, std::string_view kind);

bool is_digits(std::string_view value);
bool is_negative(std::string_view value);
// Returns true for a number such as "12" or "12.5", and false for a clock time.
bool is_counted_time(std::string_view value);
std::optional<bool> truth_of(std::string_view value);

// Returns an empty text if the field accepts the value. Otherwise it describes a valid value, such
// as "a whole number". Set `names` if the servers in this log have names instead of numbers.
std::string_view expected_instead(FieldForm form, std::string_view value, bool names);

}  // namespace check
