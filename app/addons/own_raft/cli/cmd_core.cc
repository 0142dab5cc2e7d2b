// raftarium core check: tests a user's own Raft program against the rules of Raft.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/addons/own_raft/cli/commands.h"
#include "app/addons/own_raft/core_check/suite.h"
#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/checking/file_kinds/output_guard.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/step_command.h"
#include "app/front_ends/cli/system.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"

namespace cli {
namespace {

using CheckRow = core_check::Row;

bool row_holds(const CheckRow& row) { return row.verdict == core_check::Verdict::kHolds; }
bool row_fails(const CheckRow& row) { return row.verdict == core_check::Verdict::kFails; }

// The paths of the files that show a failure. At most one is set.
struct SavedFailure {
  std::string recording{}, calls{};
};

void add_small_cases(json::Object& line, const CheckRow& row) {
  line.add("cases", row.cases);
  line.add("not_checked", json::list_of(row.left_out, [](const core_check::LeftOut& one) {
             return json::Object{{"situations", one.situations}, {"why", one.why.english()}};
           }));
  if (!row_fails(row)) return;
  line.add("smallest", json::list_of(row.smallest, [](const auto& one) { return one.english(); }));
}

std::string json_line(const CheckRow& row, const SavedFailure& saved) {
  const bool has_event = !row_holds(row) && !row.scenario.empty();
  json::Object line{{"name", row.name},
                    {"part", row.part},
                    {"holds", row_holds(row)},
                    {"text", row.title.english()},
                    {"why", json::text_or_null(row.why.english())},
                    {"event", has_event ? json::Value(row.event) : nullptr},
                    {"recording", json::text_or_null(saved.recording)}};
  if (!row_holds(row) && !row_fails(row)) line.add("checked", false);
  if (row_fails(row) && row.timed_out) line.add("timed_out", true);
  if (row_fails(row) && !row.difference.empty()) line.add("difference", row.difference);
  if (!row.suspicion.empty()) line.add("suspicion", row.suspicion.english());
  if (row_fails(row) && !row.rule.empty()) line.add("rule", row.rule.english());
  if (row_fails(row) && row.node != raft::kNoNode) line.add("node", row.node.value);
  if (row.is_group()) add_small_cases(line, row);
  if (!saved.calls.empty()) line.add("calls", saved.calls);
  return line.text();
}

std::string plain_line(const CheckRow& row) {
  std::string out = row_fails(row) ? "FAILS  " : "?      ";
  if (row_holds(row)) out = "holds  ";
  out += row.part;
  out.append(row.part.size() < 5 ? 5 - row.part.size() : 1, ' ');
  out += row.title.english();
  if (row.is_group() && row_holds(row)) out += " (" + counted(row.cases, "small case") + ")";
  const std::string why = row.why.english(), suspicion = row.suspicion.english();
  if (!row_holds(row)) out += ": " + why;
  if (row.stopped_by.empty() && !why.starts_with(suspicion)) out += "; a suspicion: " + suspicion;
  return out;
}

void print_below_row(const std::string& text) { print_line_now("            " + text); }

Result<std::vector<std::size_t>> chosen_rows(const std::vector<CheckRow>& rows,
                                             const Arguments& arguments) {
  const auto part = arguments.value("--part"), name = arguments.value("--only");
  std::vector<std::size_t> chosen;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (part && rows[i].part != *part) continue;
    names.push_back(rows[i].name);
    if (!name || rows[i].name == *name) chosen.push_back(i);
  }
  if (!chosen.empty()) return chosen;
  if (!names.empty())
    return Error{Code::kInvalidArgument, "--only expects one of " + joined(names, ", ")};
  return Error{Code::kInvalidArgument, arguments.has("--lab")
                                           ? "with --lab, --part expects 3A, 3B, 3C or 3D"
                                           : "--part expects 2AA, 2AB, 2AC, 2C or 3A"};
}

// Lets the suite check rows, and prints each.
class SuitePrinter {
 public:
  SuitePrinter(core_check::Suite& suite, const Arguments& arguments, std::string folder)
      : suite_(suite),
        arguments_(arguments),
        command_(arguments.rest().front()),
        folder_(std::move(folder)) {}

  Exit run(const std::vector<std::size_t>& chosen) {
    for (std::size_t i = 0; i < chosen.size() && !interrupt_.came(); ++i) {
      const auto played =
          check(chosen[i], std::to_string(i + 1) + " of " + std::to_string(chosen.size()));
      if (interrupt_.came()) break;
      if (!played) {
        return fail(played.error().code == Code::kIo ? Exit::kFile : Exit::kUsage, played.error());
      }
      Status reported = report_failed_basis(chosen[i]);
      if (reported) reported = report(suite_.rows()[chosen[i]], *played);
      if (!reported) return fail(Exit::kFile, reported.error());
    }
    for (const auto& line : {cases_summary_of(reported_), summary_of(reported_)}) {
      if (!line.empty() && !arguments_.has("--json") && !interrupt_.came())
        print_line(line.english());
    }
    return std::any_of(reported_.begin(), reported_.end(), row_fails) ? Exit::kViolated : Exit::kOk;
  }

 private:
  Result<std::optional<session::Session>> check(std::size_t row, const std::string& label) {
    const std::string title = suite_.rows()[row].title.english();
    progress_.show(label + ": " + title);
    std::uint64_t shown = 0;
    auto played = suite_.check(row, [&](std::uint64_t cases) {
      if (std::exchange(shown, cases) != cases)
        progress_.show(label + ", " + counted(cases, "case") + ": " + title);
      return !interrupt_.came();
    });
    progress_.hide();
    return played;
  }

  // Plays what the row builds on, even if the user has not chosen it. Otherwise a core that elects
  // nobody would pass every later part.
  Status report_failed_basis(std::size_t row) {
    while (const std::optional<std::size_t> basis = suite_.untried_basis(row)) {
      const auto played = check(*basis, "an earlier behaviour");
      if (!played) break;
      if (row_fails(suite_.rows()[*basis])) return report(suite_.rows()[*basis], *played);
    }
    return ok();
  }

  Result<SavedFailure> save(const CheckRow& row, const std::optional<session::Session>& played) {
    if (!row_fails(row) || folder_.empty()) return SavedFailure{};
    const std::string ending = played ? ".raftrec" : ".calls";
    const std::string path = os::text_of(std::filesystem::path(folder_) / (row.name + ending));
    RAFT_TRY(file_kinds::guard_output({path, ending}));
    RAFT_TRY(played ? played->save(path) : files::write_file(path, row.calls));
    return played ? SavedFailure{.recording = path} : SavedFailure{.calls = path};
  }

  Status report(const CheckRow& row, const std::optional<session::Session>& played) {
    reported_.push_back(row);
    RAFT_TRY_ASSIGN(const SavedFailure saved, save(row, played));
    if (arguments_.has("--json")) {
      print_line_now(json_line(row, saved));
    } else if (row.is_group()) {
      print_group(row, saved);
    } else if (row_fails(row)) {
      print_line_now(plain_line(row) + "; " +
                     (folder_.empty() ? once_more(row) : see_it(row, saved)));
    } else {
      print_line_now(plain_line(row));
    }
    return ok();
  }

  std::string see_it(const CheckRow& row, const SavedFailure& saved) const {
    return "see it: " + command_for_step(saved.recording, row.event, command_);
  }

  void print_group(const CheckRow& row, const SavedFailure& saved) const {
    print_line_now(plain_line(row));
    if (!row.stopped_by.empty()) return;
    if (!row_fails(row)) {
      for (const core_check::LeftOut& one : row.left_out) {
        print_below_row("not checked in " + counted(one.situations, "situation") + ": " +
                        one.why.english());
      }
      return;
    }
    for (const words::Phrase& line : row.smallest) print_below_row(line.english());
    if (!saved.recording.empty()) print_below_row(see_it(row, saved));
    if (!saved.calls.empty()) {
      print_below_row("Step cannot show this case, but your debugger can: " +
                      step::way_to_debugger(command_, saved.calls).command);
    }
    print_below_row(once_more(row));
  }

  std::string once_more(const CheckRow& row) const {
    std::vector<std::string> again{"raftarium", "core", "check", command_, "--only", row.name};
    for (const char* option : {"--lab", "--thorough"}) {
      if (arguments_.has(option)) again.emplace_back(option);
    }
    again.insert(again.end(), {"--out", folder_.empty() ? "failures" : folder_});
    return (folder_.empty() ? "save it: " : "check it again: ") + step::shell_line(again);
  }

  core_check::Suite& suite_;
  const Arguments& arguments_;
  std::string command_;
  std::string folder_;
  Interrupt interrupt_;  // delays Ctrl+C until the processes of the user's program have ended
  StatusLine progress_;
  std::vector<CheckRow> reported_;
};

}  // namespace

Result<Exit> core_check_command(const Arguments& arguments) {
  const std::string& command = arguments.rest().front();
  if (arguments.rest().size() > 1) {
    return fail(Exit::kUsage, "put quotes around a command of several words: \"" + command + " " +
                                  arguments.rest()[1] + "\"");
  }
  RAFT_TRY_ASSIGN(const std::string folder, arguments.path("--out", "folder"));
  if (!folder.empty()) RAFT_TRY(make_folder(folder));
  core_check::Suite suite(
      command, arguments.has("--lab") ? core_check::Course::kMit : core_check::Course::kTinyKv,
      arguments.has("--thorough"));
  const auto chosen = chosen_rows(suite.rows(), arguments);
  if (!chosen) return fail(Exit::kUsage, chosen.error().message);
  return SuitePrinter(suite, arguments, folder).run(*chosen);
}

}  // namespace cli
