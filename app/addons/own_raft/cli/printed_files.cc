#include "app/addons/own_raft/cli/printed_files.h"

#include <algorithm>

#include "app/addons/own_raft/readers/print_rules.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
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

// Returns an empty text if a rule that has matched gives a term.
std::string missing_term(const std::string& name, const check::PrintRules& rules,
                         const Totals& totals) {
  std::string unused;
  for (std::size_t i = 0; i < totals.used.size(); ++i) {
    if (!gives(rules.rules[i], "term")) continue;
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

// Says which times were not read. Returns an empty text if all were.
std::string unread_times(const check::PrintedTrace& printed) {
  std::uint64_t untimed = 0, of_servers = 0, first = 0;
  for (const check::PrintedLine& line : printed.shown) {
    if (line.kind == check::kRunKind) continue;
    ++of_servers;
    if (!line.timed && untimed++ == 0) first = line.number;
  }
  if (untimed == 0)
    return printed.without_date ? "the dates were not read, only the times of day" : "";
  if (untimed == of_servers) {
    return "the times were not read, so every event is at tick 0; a `line` rule can capture them "
           "as (?<tick>...)";
  }
  return "the time was not read in " + counted(untimed, "line") + ", first in line " +
         std::to_string(first) + "; each has the time of the line before";
}

struct Converted {
  std::vector<check::PrintedTrace> traces;
  std::vector<check::PrintedFile> files;
  check::LongNumbers servers;
  std::vector<std::string> remarks;  // about times, order and groups
};

Result<Converted> convert(const check::PrintRules& rules,
                          const std::vector<check::TraceText>& files,
                          const check::ServerGroups& groups) {
  Converted out;
  for (const check::TraceText& file : files) {
    RAFT_TRY_ASSIGN(auto printed, or_file_error(check::trace_of_print(rules, file.text, out.servers,
                                                                      file.name, groups),
                                                file.name + ": "));
    for (const std::string& remark :
         {reads_times(rules) ? unread_times(printed) : "", printed.order.remark}) {
      if (!remark.empty()) out.remarks.push_back(file.name + ": " + remark);
    }
    out.files.push_back({file.name, std::move(printed.shown)});
    out.traces.push_back(std::move(printed));
  }
  return out;
}

// Only all files together show whether the servers form separate clusters.
Result<Converted> convert(const check::PrintRules& rules,
                          const std::vector<check::TraceText>& files) {
  RAFT_TRY_ASSIGN(Converted all, convert(rules, files, {}));
  const check::ServerGroups groups = check::separate_clusters(all.files);
  if (groups.empty()) return all;
  RAFT_TRY_ASSIGN(all, convert(rules, files, groups));
  all.remarks.emplace_back(
      "the servers form sets that never name each other, so each set is checked as its own group");
  return all;
}

check::LogDoubts doubts_about(const Converted& all, const check::PrintRules& rules) {
  check::LogDoubts doubts = check::doubts_about(all.files, rules.terms_rise);
  for (std::size_t i = 0; i < all.traces.size(); ++i) {
    const check::LogDoubts& own = all.traces[i].order.doubts;
    const std::string file = all.files.size() > 1 ? all.files[i].name + ": " : "";
    if (!own.order.empty()) doubts.order = file + own.order;
    if (!own.run.empty()) doubts.run = file + own.run;
  }
  return doubts;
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
  const auto text = files::read_rough_text(name, session::kMaxFileBytes);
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
  RAFT_TRY_ASSIGN(Converted all, convert(rules, files));
  outcome.doubts = doubts_about(all, rules);
  std::string hint;
  for (std::size_t i = 0; i < files.size(); ++i) {
    check::TraceText& file = files[i];
    check::PrintedTrace& printed = all.traces[i];
    outcome.line_numbers.push_back(std::move(printed.order.numbers));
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
    return file_error(files.front().name + ": " + outcome.why_nothing +
                      (hint.empty() ? "" : "; " + hint));
  }
  if (const std::string missing = missing_term(name, rules, totals); !missing.empty()) {
    outcome.remarks.push_back(missing);
    if (any_unread.empty() && totals.events > totals.titles) {
      outcome.why_nothing = "nothing was checked: " + missing;
    }
  }
  outcome.remarks.insert(outcome.remarks.begin(), all.remarks.begin(), all.remarks.end());
  outcome.remarks.insert(outcome.remarks.begin(), summary(name, rules, totals, all.servers));
  return outcome;
}

}  // namespace cli
