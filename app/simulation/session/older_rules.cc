#include "app/simulation/session/older_rules.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/simulation/scenario/parser.h"
#include "app/support/files/text_file.h"

namespace session {
namespace {

std::string_view without_byte_order_mark(std::string_view text) {
  constexpr std::string_view kMark = "\xEF\xBB\xBF";
  return text.starts_with(kMark) ? text.substr(kMark.size()) : text;
}

}  // namespace

bool needs_older_rules(const HoldsUnder& holds) {
  return !holds(sim::kModelVersion) && holds(kRulesOfOlderFiles);
}

std::string older_rules_note(std::string_view what) {
  const std::string older = std::to_string(kRulesOfOlderFiles);
  const std::string newest = std::to_string(sim::kModelVersion);
  return "this " + std::string(what) + " fails under the rules of model " + newest +
         ", so it plays under those of model " + older +
         ". To see what fails, add the line `rules " + newest +
         "`. To keep it as it is, add `rules " + older + "`";
}

bool names_rules(std::string_view commands) {
  for (std::string_view rest = without_byte_order_mark(commands); !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    for (const scenario::Statement& statement : scenario::parse_words(line, nullptr).statements) {
      if (std::holds_alternative<scenario::Rules>(statement.what)) return true;
      const auto* command = std::get_if<sim::Command>(&statement.what);
      if (command != nullptr && !std::holds_alternative<sim::SetOption>(*command)) return false;
    }
  }
  return false;
}

std::string with_older_rules(std::string_view commands) {
  return "rules " + std::to_string(kRulesOfOlderFiles) + "\n" +
         std::string(without_byte_order_mark(commands));
}

RunOutcome run_scene(const std::string& path) {
  RunOutcome newest = run_scenario(path, {});
  if (!newest.session) return newest;
  const auto text = files::read_text_file(path, kMaxFileBytes);
  if (!text || names_rules(*text)) return newest;
  RunOutcome older;
  // A scene may end in a violation on purpose, but must not stop before its end.
  const auto holds = [&](std::uint64_t rules) {
    if (rules == sim::kModelVersion) return newest.exit == Exit::kOk;
    older = run_scenario_text(with_older_rules(*text), path, {});
    const bool gets_further = newest.failed && older.session && !older.failed;
    return older.exit == Exit::kOk || gets_further;
  };
  if (!needs_older_rules(holds)) return newest;
  older.note = path + ": " + older_rules_note("scene");
  return older;
}

}  // namespace session
