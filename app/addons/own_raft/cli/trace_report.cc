#include "app/addons/own_raft/cli/trace_report.h"

#include "app/explaining/explain/violation_lines.h"
#include "app/front_ends/cli/output.h"
#include "app/support/os/system.h"

namespace cli {
namespace {

void add_name(std::string& list, check::Property property) {
  list += (list.empty() ? "" : ", ") + std::string(check::property_name(property));
}

void print_each_property(const check::TraceReport& report) {
  for (const check::Property property : report.checked) {
    print_one_line("checked: " + std::string(check::property_name(property)));
  }
  for (const check::NotChecked& missing : report.not_checked) {
    print_one_line("not checked: " + std::string(check::property_name(missing.property)) + ": " +
                   missing.why.english());
  }
}

void print_folded_properties(const check::TraceReport& report) {
  std::string checked;
  for (const check::Property property : report.checked) add_name(checked, property);
  if (!checked.empty()) print_one_line("checked: " + checked);
  print_one_line("not checked: " + std::to_string(report.not_checked.size()) +
                 " checks; add `| cat` to see which, and what each needs");
}

void print_violations(const check::PackedRun& run, const check::TraceReport& report) {
  if (report.violations.empty()) return;
  explain::ViolationLines lines(report.violations);
  run.records.look([&](const check::TraceRecord& record) { lines.see(record); });
  for (std::size_t i = 0; i < report.violations.size(); ++i) {
    const auto& [event, others] = lines.of(i);
    check::Violation violation = report.violations[i];
    violation.event = event;
    print_one_line("violated: " + session::violation_text(violation) +
                   (others.empty() ? "" : " (" + others + ")"));
  }
}

void print_report(const check::PackedRun& run, const check::TraceReport& report, bool terminal) {
  print_one_line(std::to_string(run.records.size()) + " lines");
  for (const std::string& remark : run.remarks) print_one_line("remark: " + remark);
  for (const std::string& remark : report.remarks) print_one_line("remark: " + remark);
  if (terminal) {
    print_folded_properties(report);
  } else {
    print_each_property(report);
  }
  print_violations(run, report);
}

}  // namespace

Exit check_runs(const std::vector<check::PackedRun>& runs, std::size_t first, std::size_t end,
                const Doubts& doubts) {
  const bool terminal = os::is_terminal(os::Stream::kOutput);
  std::string first_violation, unread = doubts.unread;
  bool checked = false;
  for (std::size_t i = first; i < end; ++i) {
    const check::PackedRun& run = runs[i];
    const check::TraceReport report = check::check_trace(run.records);
    checked = checked || !report.checked.empty();
    if (unread.empty() && !report.unread.empty()) {
      unread = (run.records.front().file ? "" : doubts.file + " ") + report.unread;
    }
    const std::string which = "run " + std::to_string(i + 1);
    if (runs.size() > 1) {
      print_one_line(which + " of " + std::to_string(runs.size()) + ", from " +
                     place_of(run.records.front()) + (run.name.empty() ? "" : ": " + run.name));
    }
    print_report(run, report, terminal);
    if (report.violations.empty() || !first_violation.empty()) continue;
    add_name(first_violation, report.violations.front().property);
    first_violation += runs.size() > 1 ? " is violated in " + which : " is violated";
  }
  if (!first_violation.empty()) {
    if (terminal) print_one_line("verdict: " + first_violation);
    return Exit::kViolated;
  }
  if (!checked) return fail(Exit::kFile, doubts.why_nothing);
  if (!unread.empty()) return fail(Exit::kFile, "no verdict: " + unread);
  if (terminal) print_one_line("verdict: no violation in what was checked");
  return Exit::kOk;
}

}  // namespace cli
