#include <algorithm>
#include <cstdint>

#include "app/explaining/explain/violation_lines.h"
#include "app/explaining/step/cycle.h"
#include "app/front_ends/cli/account_output.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/teller/labels.h"

namespace cli {
namespace {

void print_named_values(const std::string& indent, const std::vector<step::Field>& fields) {
  std::string line;
  for (const step::Field& field : fields)
    line += "  " + field.name + " " + field.value.shown().english();
  if (!line.empty()) print_one_line(indent + line);
}

void print_input(const step::Input& input) {
  print_line("");
  print_one_line("input: " + input.title.english());
  print_named_values("", input.written.empty() ? input.fields : input.written);
  if (input.sent) print_one_line("  sent by " + input.sent->text.english());
  if (const auto& answers = input.answers) {
    print_one_line("  answers " + answers->text.english() + " (event " +
                   std::to_string(answers->at.events) + ")");
  }
}

void print_difference_at_event(const check::Difference& difference) {
  const auto detail = [](const std::string& name, const std::string& text) {
    if (!text.empty()) print_one_line("  " + name + ": " + text);
  };
  print_line("");
  print_one_line((difference.suspicion ? "suspicion: " : "difference: ") +
                 difference.text.english());
  const std::string cite(difference.cite);
  detail(cite.empty() ? "Raft's rule" : "Raft's rule, " + cite, difference.rule.english());
  detail("your core", difference.deed.english());
  if (const auto& value = difference.value) {
    detail(value->name, value->before + " -> " + value->demanded + " by the rule, " +
                            value->before + " -> " + value->actual + " in your core");
  }
  if (difference.evidence.events != difference.at.events)
    detail("evidence", "up to event " + std::to_string(difference.evidence.events));
}

void print_state_after(const std::string& name, const step::NodeAccount& node) {
  const auto told = [](const std::optional<raft::Index>& index) {
    return index ? std::to_string(index->value) : "not reported";
  };
  if (!node.state.empty()) print_line("\n" + name + " after this event");
  print_named_values("", node.state);
  for (const step::PeerState& peer : node.progress) {
    print_line("  " + words::node_label(peer.node) + ": match " + told(peer.match) + ", next " +
               told(peer.next));
  }
}

void print_output_of(const std::string& name, const step::NodeAccount& node) {
  if (!node.outgoing.empty()) print_line("\nwhat " + name + " sends");
  for (const step::Outgoing& out : node.outgoing) {
    print_one_line("  " + out.title.english() + (out.end ? ": " + out.end->text.english() : ""));
    print_named_values("    ", out.fields);
  }
  if (!node.printed.empty()) print_line("\nwhat " + name + " prints");
  for (const std::string& line : node.printed) print_one_line("  " + line);
}

void print_checked_rules(const std::string& title, const std::vector<step::CheckedRule>& rules) {
  if (!rules.empty()) print_line("\n" + title);
  for (const step::CheckedRule& rule : rules) {
    const std::string answer = rule.answer_words().english();
    print_one_line((rule.decides ? "> " : "  ") + rule.text().english() +
                   (answer.empty() ? "" : "  [" + answer + "]"));
    const auto detail = [](const std::string& text) {
      if (!text.empty()) print_one_line("      " + text);
    };
    if (rule.decides || rule.is_decision()) detail(rule.values.sentence.english());
    if (rule.decides) detail(rule.source().text() + "  " + std::string(rule.source().function));
    detail(rule.differs().english());
    detail(rule.tinykv().english());
    for (const raft::Mistake mistake : rule.mistakes)
      detail(step::mistake_words(mistake).english());
  }
}

void print_log_state(const std::string& name, const step::LogState& log) {
  constexpr std::size_t kListed = 12;
  std::string markers, entries;
  for (const step::Marker& marker : step::markers_of(log))
    markers += "  " + std::string(marker.name) + " " + std::to_string(marker.index.value);
  for (std::size_t i = log.entries.size() - std::min(log.entries.size(), kListed);
       i < log.entries.size(); ++i) {
    const raft::Entry& entry = *log.entries[i];
    entries += "  " + std::to_string(entry.index.value) + ":" + std::to_string(entry.term.value) +
               " " + words::entry_label(entry);
  }
  print_line("\nRaftLog of " + name);
  print_line(markers);
  if (!entries.empty()) print_one_line(entries);
}

void print_stage(const step::Stage& stage) {
  const auto detail = [](const std::string& text) {
    if (!text.empty()) print_one_line("      " + text);
  };
  print_one_line("  " + std::string(stage.name) + ": " + stage.standing.english() +
                 (stage.time.empty() ? "" : "  [" + stage.time.english() + "]"));
  detail(stage.what.english());
  for (std::size_t i = 0; stage.write != nullptr && i < stage.write->changes.size(); ++i)
    detail(stage.write->changes[i].name + (": " + stage.write->changes[i].what.english()));
  for (const step::Outgoing* message : stage.messages) detail(message->title.english());
  detail(stage.why.english());
  detail(stage.tinykv.english());
}

void print_readies(const step::Account& account, const step::NodeAccount& node) {
  for (const step::Cycle& cycle : step::cycles_of(account, node, SIZE_MAX)) {
    print_line(cycle.made == account.at ? "\nReady"
                                        : "\nReady of event " + std::to_string(cycle.made.events));
    for (const step::Stage& stage : cycle.stages) print_stage(stage);
  }
}

void print_node_account(const step::Account& account, const step::NodeAccount& node) {
  const std::string name = words::node_label(node.node);
  print_checked_rules("what " + name + " checks", node.rules);
  if (!node.changes.empty()) print_line("\nwhat changed on " + name);
  for (const step::Change& change : node.changes) {
    const step::ShownChange shown = step::on_screen(change);
    print_one_line("  " + shown.name.english() + ": " + shown.before.english() + " -> " +
                   shown.after.english());
  }
  print_state_after(name, node);
  print_output_of(name, node);
  print_readies(account, node);
  for (const storage::Transaction& transaction : node.transactions) {
    print_line(transaction.committed ? "\nSQL" : "\nSQL that failed");
    for (const std::string& statement : transaction.statements)
      print_one_line("  " + statement + ";");
  }
  print_log_state(name, node.log);
}

void print_snapshot_rows(const step::SnapshotRows& rows) {
  const auto when = [](const std::optional<sim::Position>& at) {
    return at ? " at tick " + sim::screen_text(at->at) + " (event " + std::to_string(at->events) +
                    ")"
              : "";
  };
  for (const step::LogRow& row : rows.logs) {
    print_line("\n" + row.title.english() + ": " + row.state.english() + when(row.at));
    for (const std::string& line : {row.values, row.what.english(), row.why.english()}) {
      if (!line.empty()) print_one_line("  " + line);
    }
  }
  for (const step::Way& way : rows.ways) {
    print_line("\n" + way.title.english());
    for (const step::Station& station : way.stations) {
      print_line((station.is_latest ? "> " : "  ") + station.what.english() + when(station.at));
      if (!station.then.empty()) print_line("      " + station.then.english());
    }
  }
}

}  // namespace

void print_account_text(const Explained& event) {
  const step::Account& account = event.account;
  const std::string reason = account.why.english();
  print_one_line("event " + std::to_string(account.at.events) + ", tick " +
                 sim::screen_text(account.at.at) + ": " + account.what.english() +
                 (reason.empty() ? "" : ": " + reason));
  if (event.line != nullptr) {
    const std::string others = explain::other_numbers(*event.line, account.at.events);
    if (!others.empty()) print_one_line("in the file: " + others);
  }
  print_input(account.input);
  for (const check::Violation& violation : event.violations) {
    print_line("");
    print_one_line("violated: " + std::string(check::property_name(violation.property)) + ": " +
                   violation.text.english());
  }
  if (event.differences) {
    for (const check::Difference& difference : *event.differences)
      print_difference_at_event(difference);
  }
  if (!account.reported.empty()) print_line("\nreported");
  for (const words::Narration& told : account.reported) print_one_line("  " + told.what.english());
  if (const auto& reference = account.reference) {
    print_checked_rules("what the reference would check", reference->rules);
    if (!reference->unknown.empty())
      print_line("\nwhat the reference would check\n  " + reference->unknown.english());
  }
  for (const step::NodeAccount& node : account.nodes) print_node_account(account, node);
  print_snapshot_rows(account.snapshot_rows);
  if (event.source) print_source(*event.source);
}

}  // namespace cli
