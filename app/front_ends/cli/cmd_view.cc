// raftarium view: the trace of any implementation in a window; with --check, does it keep to Raft?
#include <stdlib.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include "app/checking/readers/trace_runs.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/printed_files.h"
#include "app/front_ends/cli/trace_report.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"

namespace cli {
namespace {

using Runs = std::vector<check::ToldRun>;

std::string as_one_file(const check::ToldRun& run) {
  std::string out;
  for (const std::string& remark : run.remarks) out += "# " + scenario::printable(remark) + "\n";
  for (const check::TraceRecord& record : run.records) out += check::write_record(record) + "\n";
  return out;
}

Exit write_out(const check::ToldRun& run, const std::string& path,
               const std::vector<std::string>& read) {
  if (std::find(read.begin(), read.end(), path) != read.end()) {
    return fail(Exit::kUsage, "--out would overwrite " + path);
  }
  const Status written = files::write_file(path, as_one_file(run));
  return written ? Exit::kOk : fail(Exit::kFile, written.error());
}

// The window opens one file: what was put together stands in one for as long as it is open.
Exit show(const check::ToldRun& run, const std::string& name) {
  std::error_code failed;
  // A name that nobody can guess, and a folder that nobody else can read.
  std::string folder = std::filesystem::temp_directory_path(failed) / "raftarium-view-XXXXXX";
  if (failed || ::mkdtemp(folder.data()) == nullptr) {
    return fail(Exit::kFile, "there can be no folder for what was put together, " + folder + ": " +
                                 std::strerror(errno));
  }
  const std::string path = folder + "/" + name + ".jsonl";
  const Status written = files::write_file(path, as_one_file(run));
  for (const std::string& remark : run.remarks) message(remark);
  const Exit exit = written ? view_window(path) : fail(Exit::kFile, written.error());
  std::filesystem::remove_all(folder, failed);
  return exit;
}

std::string nothing_to_check(const std::vector<std::string>& names) {
  return names.front() + (names.size() > 1 ? " and the other files" : "") +
         ": nothing was checked: no line is an event of a server, as docs/trace-your-own.md "
         "describes them";
}

Result<std::vector<check::TraceText>> read_files(const std::vector<std::string>& names) {
  std::vector<check::TraceText> files;
  std::uint64_t left = session::kMaxFileBytes;
  for (const std::string& name : names) {
    RAFT_TRY_ASSIGN(std::string text, files::read_text_file(name, left));
    left -= std::min<std::uint64_t>(left, text.size());
    files.push_back({name, std::move(text)});
  }
  return files;
}

}  // namespace

Exit view_command(const Arguments& arguments) {
  const std::vector<std::string>& names = arguments.rest();
  const auto by_rules = arguments.value("--rules");
  if (names.empty()) {
    if (!by_rules) return fail(Exit::kUsage, "expected TRACE.jsonl..., found 0 arguments");
    const auto text = rules_text(*by_rules);
    if (!text) return fail(Exit::kFile, text.error());
    return print_line(std::string_view(*text).substr(0, text->find_last_not_of('\n') + 1)),
           Exit::kOk;
  }
  const auto wanted = arguments.number("--run");
  if (!wanted) return fail(Exit::kUsage, wanted.error());
  auto files = read_files(names);
  if (!files) return fail(Exit::kFile, files.error());
  RulesOutcome rules;
  if (by_rules) {
    auto applied = apply_rules(*by_rules, *files);
    if (!applied) return fail(Exit::kFile, applied.error());
    rules = *std::move(applied);
  }
  auto runs = check::read_traces(*files);
  if (!runs) {
    return fail(Exit::kFile, runs.error().message +
                                 "; a trace has an event a line, as docs/trace-your-own.md says");
  }
  if (runs->empty()) return fail(Exit::kFile, nothing_to_check(names));
  for (check::ToldRun& run : *runs) {
    run.remarks.insert(run.remarks.end(), rules.remarks.begin(), rules.remarks.end());
  }
  const std::size_t count = runs->size();
  if (*wanted && (**wanted == 0 || **wanted > count)) {
    return fail(Exit::kUsage,
                "--run " + std::to_string(**wanted) + ": there " +
                    (count == 1 ? "is 1 run" : "are " + std::to_string(count) + " runs"));
  }
  const std::size_t chosen = static_cast<std::size_t>(wanted->value_or(count));
  const auto out = arguments.value("--out");
  if (out) {
    const Exit exit = write_out((*runs)[chosen - 1], *out, names);
    if (exit != Exit::kOk) return exit;
    if (!arguments.has("--check")) {
      if (!rules.unread.empty()) message(rules.unread);
      return exit;
    }
  }
  if (arguments.has("--check")) {
    const std::string why_nothing = by_rules ? rules.why_nothing : nothing_to_check(names);
    return check_runs(*runs, *wanted ? chosen - 1 : 0, chosen,
                      {names.front(), rules.unread, why_nothing});
  }
  // What is one trace anyway is opened where it is, unless it could be read but once.
  if (names.size() == 1 && count == 1 && !by_rules && !files::is_stream(names.front())) {
    return view_window(names.front());
  }
  if (count > 1 && !*wanted) {
    message("there are " + std::to_string(count) +
            " runs, and this is the last; --run N shows another");
  }
  return show((*runs)[chosen - 1], "run-" + std::to_string(chosen));
}

}  // namespace cli
