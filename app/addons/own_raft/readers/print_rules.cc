#include "app/addons/own_raft/readers/print_rules.h"

#include <algorithm>

#include "app/addons/own_raft/readers/rule_fields.h"
#include "app/addons/own_raft/readers/trace_lines.h"
#include "app/checking/readers/json_lines.h"
#include "app/support/characters/meant.h"

namespace check {
namespace {

constexpr std::size_t kMostRules = 500;

std::string_view trimmed(std::string_view text) {
  const auto begin = text.find_first_not_of(" \t");
  if (begin == std::string_view::npos) return {};
  return text.substr(begin, text.find_last_not_of(" \t") + 1 - begin);
}

bool is_kind(std::string_view word) {
  return word == "line" || word == "file" || word == "skip" || word == kRunKind ||
         fact_kind_of(word);
}

// Returns the power of ten that converts the unit to ticks. "100us" gives -2.
std::optional<int> power_of(std::string_view unit) {
  const auto letters = std::min(unit.find_first_not_of("0123456789"), unit.size());
  const std::string_view digits = unit.substr(0, letters), name = unit.substr(letters);
  int power = name == "ns" ? -7 : name == "us" ? -4 : name == "ms" ? -1 : name == "s" ? 2 : 100;
  if (power == 100) return std::nullopt;
  if (digits.empty()) return power;
  if (digits[0] != '1' || digits.find_first_not_of('0', 1) != std::string_view::npos ||
      digits.size() > 4) {
    return std::nullopt;
  }
  return power + static_cast<int>(digits.size()) - 1;
}

Error bad_rule(const std::string& why) { return {Code::kInvalidArgument, why}; }

Status read_head(std::string_view head, PrintRule& rule, PrintRules& rules) {
  while (!head.empty()) {
    const auto end = std::min(head.find_first_of(" \t"), head.size());
    const std::string_view word = head.substr(0, end);
    head = trimmed(head.substr(end));
    if (rule.kind.empty()) {
      if (!is_kind(word))
        return bad_rule("'" + std::string(word) + "' is not a kind of line in a trace");
      rule.kind = word;
      continue;
    }
    const auto equals = word.find('=');
    const std::string name(word.substr(0, equals));
    if (equals == std::string_view::npos)
      return bad_rule("expected FIELD=VALUE, found '" + name + "'");
    const std::string value(word.substr(equals + 1));
    if (rule.kind == "line" && name == "unit") {
      const auto power = power_of(value);
      if (!power)
        return bad_rule("'unit' is ns, us, ms or s, or 10, 100 or 1000 of them, as in 100us");
      rules.tick_power = *power;
      continue;
    }
    if (rule.kind == "line" && name == "terms") {
      if (value != "rise") return bad_rule("'terms' can only be rise");
      rules.terms_rise = true;
      continue;
    }
    if (!form_of_field(name, rule.kind)) return bad_rule("there is no field '" + name + "'");
    rule.fields.emplace_back(name, value);
  }
  return rule.kind.empty() ? Status(bad_rule("expected KIND FIELD=VALUE … : PATTERN")) : ok();
}

// Finds the colon before the rule's pattern. That colon has a blank on both sides.
std::size_t colon_in(std::string_view line) {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t'; };
  for (std::size_t at = 1; at + 1 < line.size(); ++at) {
    if (line[at] == ':' && is_blank(line[at - 1]) && is_blank(line[at + 1])) return at;
  }
  return std::string_view::npos;
}

Result<PrintRule> read_rule(std::string_view line, PrintRules& rules) {
  const std::size_t colon = colon_in(line);
  // Look for mistyped characters only before the colon, because a pattern may hold any character.
  const std::string other = characters::first_meant_otherwise(line.substr(0, colon));
  if (!other.empty()) return bad_rule(other + ", where a rule has characters of ASCII");
  if (colon == std::string_view::npos) return bad_rule("expected KIND FIELD=VALUE … : PATTERN");
  PrintRule rule;
  RAFT_TRY(read_head(trimmed(line.substr(0, colon)), rule, rules));
  const std::string_view pattern = trimmed(line.substr(colon + 1));
  rule.other = characters::first_meant_otherwise(line);
  auto compiled = Pattern::compile(pattern);
  if (!compiled) return bad_rule("in the pattern: " + compiled.error().message);
  for (const std::string& name : compiled->names()) {
    if (!form_of_field(name, rule.kind)) return bad_rule("there is no field '" + name + "'");
  }
  rule.pattern = *std::move(compiled);
  return rule;
}

}  // namespace

bool gives(const PrintRule& rule, std::string_view name) {
  const auto& names = rule.pattern.names();
  return std::find(names.begin(), names.end(), name) != names.end() ||
         std::any_of(rule.fields.begin(), rule.fields.end(),
                     [&](const auto& field) { return field.first == name; });
}

bool reads_times(const PrintRules& rules) {
  return std::any_of(rules.rules.begin(), rules.rules.end(),
                     [](const PrintRule& rule) { return gives(rule, "tick"); });
}

Result<PrintRules> read_print_rules(std::string_view text) {
  PrintRules out;
  RAFT_TRY(for_each_line(text, [&](std::uint64_t number, std::string_view line) -> Status {
    if (out.rules.size() >= kMostRules) return bad_rule("there are more than 500 rules");
    RAFT_TRY_ASSIGN(PrintRule rule, read_rule(characters::with_plain_blanks(line), out));
    rule.line = number;
    out.rules.push_back(std::move(rule));
    return ok();
  }));
  if (out.rules.empty()) return bad_rule("there is no rule");
  return out;
}

}  // namespace check
