#include "app/addons/own_raft/readers/rule_fields.h"

#include "app/addons/own_raft/readers/clock_time.h"
#include "app/addons/own_raft/readers/server_names.h"
#include "app/checking/readers/json_lines.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

using Form = FieldForm;

struct Field {
  std::string_view name;
  Form form;
};
// The fields of a trace, plus two for a log entry: `entry` is its index and `content` is its data.
constexpr Field kFields[] = {
    {"tick", Form::kTime},       {"node", Form::kNode},           {"term", Form::kTerm},
    {"role", Form::kText},       {"vote", Form::kChoice},         {"commit", Form::kIndex},
    {"applied", Form::kIndex},   {"last", Form::kIndex},          {"candidate", Form::kChoice},
    {"granted", Form::kTruth},   {"pre_vote", Form::kTruth},      {"from", Form::kChoice},
    {"to", Form::kChoice},       {"message", Form::kNumber},      {"type", Form::kText},
    {"reject", Form::kTruth},    {"message_term", Form::kTerm},   {"index", Form::kIndex},
    {"entry_term", Form::kTerm}, {"leader_commit", Form::kIndex}, {"entry", Form::kIndex},
    {"content", Form::kText},    {"stored_term", Form::kTerm},    {"stored_vote", Form::kChoice},
    {"voters", Form::kNodes},    {"learners", Form::kNodes},      {"outgoing", Form::kNodes},
    {"group", Form::kText},      {"reason", Form::kText},         {"under_lease", Form::kTruth},
};

bool is_whole(std::string_view value) { return is_digits(value) && scaled_number(value, 0); }

bool is_server(std::string_view value, bool names) {
  return is_digits(value) || (names && is_server_name(value) && !is_negative(value));
}

}  // namespace

std::optional<FieldForm> form_of_field(std::string_view name, std::string_view kind) {
  if (name == "from" && kind == "truncate") return Form::kIndex;
  for (const Field& field : kFields) {
    if (field.name == name) return field.form;
  }
  return std::nullopt;
}

bool is_digits(std::string_view value) {
  return !value.empty() && value.find_first_not_of("0123456789") == std::string_view::npos;
}

bool is_negative(std::string_view value) {
  return value.starts_with('-') && is_digits(value.substr(1));
}

bool is_counted_time(std::string_view value) {
  return value.find_first_not_of("0123456789.") == std::string_view::npos &&
         scaled_number(value, -1);
}

std::optional<bool> truth_of(std::string_view value) {
  const std::string word = characters::in_small_letters(value);
  if (word == "true" || word == "yes" || word == "1") return true;
  if (word == "false" || word == "no" || word == "0") return false;
  return std::nullopt;
}

std::string_view expected_instead(FieldForm form, std::string_view value, bool names) {
  const std::string_view server = names ? "a server's number or one word" : "a server's number";
  switch (form) {
    case Form::kNumber:
      return is_whole(value) ? "" : "a whole number of 0 or more";
    case Form::kIndex:
    case Form::kTerm:
      return is_whole(value) || is_negative(value) ? "" : "a whole number";
    case Form::kNode:
      return is_server(value, names) ? "" : server;
    case Form::kChoice:
      return is_server(value, names) || is_negative(value) || means_nobody(value) ? "" : server;
    case Form::kTime:
      return is_counted_time(value) || read_clock_time(value)
                 ? ""
                 : "a number, or a clock time such as 17:53:51.123 or 2026-02-11 17:53:51";
    case Form::kTruth:
      return truth_of(value) ? "" : "true, false, yes, no, 1 or 0";
    case Form::kNodes:
    case Form::kText:
      break;
  }
  return {};
}

}  // namespace check
