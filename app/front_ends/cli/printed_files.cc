#include "app/front_ends/cli/printed_files.h"

#include <algorithm>

#include "app/checking/readers/print_rules.h"
#include "app/front_ends/cli/arguments.h"
#include "app/simulation/session/recording.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/text_file.h"

namespace cli {
namespace {

// The counts from all files, added together.
struct Totals {
  std::uint64_t lines = 0, events = 0, words = 0, titles = 0, without_server = 0;
  std::vector<bool> used;

  void add(const check::PrintedTrace& printed) {
    lines += printed.lines;
    events += printed.events;
    words += printed.words;
    titles += printed.titles;
    without_server += printed.without_server;
    used.resize(printed.used.size());
    for (std::size_t i = 0; i < used.size(); ++i) used[i] = used[i] || printed.used[i];
  }
};

std::string unread_text(const check::UnreadValue& unread, const std::string& file,
                        const std::string& rules) {
  constexpr std::size_t kMostShown = 60;
  std::string text =
      unread.line == 0 ? "the name " + file : file + " line " + std::to_string(unread.line);
  text += ": the rule in line " + std::to_string(unread.rule_line) + " of " + rules +
          " matches, but its '" + unread.field + "' is \"" +
          std::string(characters::beginning(unread.value, kMostShown)) + "\", and must be " +
          std::string(unread.expected);
  if (unread.lines > 1) text += " (" + std::to_string(unread.lines) + " lines are like that)";
  return text;
}

std::string summary(const std::string& name, const check::PrintRules& rules, const Totals& totals,
                    const check::LongNumbers& servers) {
  std::string remark = "by the rules of " + name + " " + std::to_string(totals.events) + " of " +
                       std::to_string(totals.lines) + " printed lines are events; " +
                       std::to_string(totals.words) + " more are shown, not checked";
  if (totals.without_server > 0) {
    remark += "; " + std::to_string(totals.without_server) +
              " more match a rule, but no rule finds their server";
  }
  for (const auto& [server, number] : servers) {
    remark += "; server " + server + " is shown as n" + std::to_string(number);
  }
  for (std::size_t i = 0; i < totals.used.size(); ++i) {
    const check::PrintRule& rule = rules.rules[i];
    if (totals.used[i] || rule.other.empty()) continue;
    remark +=
        "; the rule in line " + std::to_string(rule.line) + " finds nothing, and its " + rule.other;
  }
  return remark;
}

std::string why_nothing(const std::string& name, const Totals& totals, const std::string& unread) {
  const std::string text = "nothing was checked: by the rules of " + name + " none of " +
                           std::to_string(totals.lines) +
                           " printed lines tells anything about a server";
  if (!unread.empty()) return text + "; " + unread;
  if (totals.without_server == 0) return text;
  return text + "; " + std::to_string(totals.without_server) +
         " match a rule, but no `line` or `file` rule finds their 'node'";
}

bool gives_terms(const check::PrintRule& rule) {
  const auto& names = rule.pattern.names();
  return std::find(names.begin(), names.end(), "term") != names.end() ||
         std::any_of(rule.fields.begin(), rule.fields.end(),
                     [](const auto& field) { return field.first == "term"; });
}

// Returns an empty text if a rule that has matched gives a term.
std::string missing_term(const std::string& name, const check::PrintRules& rules,
                         const Totals& totals) {
  std::string unused;
  for (std::size_t i = 0; i < totals.used.size(); ++i) {
    if (!gives_terms(rules.rules[i])) continue;
    if (totals.used[i]) return "";
    if (unused.empty()) unused = std::to_string(rules.rules[i].line);
  }
  const std::string text = "no rule gives a term";
  if (!unused.empty()) {
    return text + ": those of " + name + " that capture one, as in line " + unused +
           ", match nothing";
  }
  return text + ": add (?<term>\\d+) to the patterns in " + name + " where the log prints one";
}

}  // namespace

std::string ready_rules_hint(std::string_view printed) {
  std::string hint;
  for (const std::string_view name : check::ready_rules_for(printed)) {
    hint += (hint.empty() ? "ready rules match this printed log: use raftarium view --rules "
                          : " or --rules ") +
            std::string(name);
  }
  return hint;
}

std::string ready_rules_hint_for_file(const std::string& name) {
  if (files::is_stream(name)) return "";
  const auto text = files::read_text_file(name, session::kMaxFileBytes);
  return text ? ready_rules_hint(*text) : "";
}

Result<std::string> rules_text(const std::string& name) {
  if (const auto ready = check::ready_rules(name)) return std::string(*ready);
  auto text = files::read_text_file(name, session::kMaxFileBytes);
  if (text) return text;
  return file_error(text.error().message + "; there are ready rules: dslogs, etcd");
}

Result<RulesOutcome> apply_rules(const std::string& name, std::vector<check::TraceText>& files) {
  RAFT_TRY_ASSIGN(const std::string text, rules_text(name));
  RAFT_TRY_ASSIGN(const auto rules, or_file_error(check::read_print_rules(text), name + ": "));
  RulesOutcome outcome;
  Totals totals;
  check::LongNumbers servers;
  std::string hint;
  for (check::TraceText& file : files) {
    RAFT_TRY_ASSIGN(auto printed,
                    or_file_error(check::trace_of_print(rules, file.text, servers, file.name),
                                  file.name + ": "));
    totals.add(printed);
    if (hint.empty() && totals.events + totals.words == totals.titles) {
      hint = ready_rules_hint(file.text);
    }
    file.text = std::move(printed.text);
    for (const check::UnreadValue& unread : printed.unread) {
      outcome.remarks.push_back(unread_text(unread, file.name, name));
      if (!unread.harmless && outcome.unread.empty()) outcome.unread = outcome.remarks.back();
    }
  }
  const std::string any_unread = outcome.remarks.empty() ? "" : outcome.remarks.front();
  outcome.why_nothing =
      why_nothing(name, totals, outcome.unread.empty() ? any_unread : outcome.unread);
  if (totals.events + totals.words == totals.titles) {
    return file_error(outcome.why_nothing + (hint.empty() ? "" : "; " + hint));
  }
  if (const std::string missing = missing_term(name, rules, totals); !missing.empty()) {
    outcome.remarks.push_back(missing);
    if (any_unread.empty() && totals.events > totals.titles) {
      outcome.why_nothing = "nothing was checked: " + missing;
    }
  }
  outcome.remarks.insert(outcome.remarks.begin(), summary(name, rules, totals, servers));
  return outcome;
}

}  // namespace cli
