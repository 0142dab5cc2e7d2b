// raftarium view: shows the trace of any implementation. With --check, checks Raft's properties.

#include <algorithm>

#include "app/addons/own_raft/cli/commands.h"
#include "app/addons/own_raft/cli/printed_files.h"
#include "app/addons/own_raft/cli/trace_report.h"
#include "app/addons/own_raft/readers/trace_runs.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"

namespace cli {
namespace {

std::string as_one_file(const check::PackedRun& run) {
  std::string out;
  for (const std::string& remark : run.remarks) out += "# " + scenario::printable(remark) + "\n";
  run.records.look(
      [&](const check::TraceRecord& record) { out += check::write_record(record) + "\n"; });
  return out;
}

// The window opens only files, so the merged trace goes into a temporary one.
Exit show(const check::PackedRun& run, const std::string& name) {
  const Result<files::ScratchFolder> folder = files::ScratchFolder::make("raftarium-view-");
  if (!folder) return fail(Exit::kFile, folder.error());
  const std::string path = folder->path() + "/" + name + ".jsonl";
  const Status written = files::write_file(path, as_one_file(run));
  for (const std::string& remark : run.remarks) message(remark);
  return written ? view_window(path) : fail(Exit::kFile, written.error());
}

std::string nothing_to_check(const std::vector<std::string>& names) {
  return names.front() + (names.size() > 1 ? " and the other files" : "") +
         ": nothing was checked: no line is an event of a server with a term, as "
         "docs/trace-your-own.md "
         "describes them";
}

Result<std::vector<check::TraceText>> read_files(const std::vector<std::string>& names) {
  std::vector<check::TraceText> files;
  std::uint64_t left = session::kMaxFileBytes;
  for (const std::string& name : names) {
    RAFT_TRY_ASSIGN(std::string text, files::read_rough_text(name, left));
    left -= std::min<std::uint64_t>(left, text.size());
    files.push_back({name, std::move(text)});
  }
  return files;
}

Error no_trace(const Error& error) {
  return {error.code,
          error.message + "; a trace has an event a line, as docs/trace-your-own.md says"};
}

Status add_part(check::TraceReader& reader, std::string_view part) {
  const Status added = reader.add(part);
  return added ? added : no_trace(added.error());
}

// For a file whose first line is no line of a trace. `part` is its beginning.
Error maybe_printed(const Error& error, const std::string& name, std::string_view part) {
  std::string hint = ready_rules_hint(part);
  if (hint.empty()) hint = ready_rules_hint_for_file(name);
  if (!hint.empty()) return {error.code, name + " is no trace, but " + hint};
  return {error.code, no_trace(error).message +
                          "; a printed log needs --rules FILE, and the ready rules (dslogs, etcd) "
                          "do not match this one"};
}

Status stream_files(const std::vector<std::string>& names, check::TraceReader& reader) {
  std::uint64_t left = session::kMaxFileBytes;
  for (const std::string& name : names) {
    reader.begin_file(name);
    RAFT_TRY(files::read_text_in_parts(name, left, [&](std::string_view part) {
      left -= std::min<std::uint64_t>(left, part.size());
      const Status added = reader.add(part);
      if (added) return added;
      return Status(reader.has_lines() ? no_trace(added.error())
                                       : maybe_printed(added.error(), name, part));
    }));
  }
  return ok();
}

}  // namespace

Result<Exit> view_command(const Arguments& arguments) {
  const std::vector<std::string>& names = arguments.rest();
  const auto by_rules = arguments.value("--rules");
  if (names.empty()) {
    if (!by_rules) return fail(Exit::kUsage, "expected TRACE.jsonl..., found 0 arguments");
    RAFT_TRY_ASSIGN(const std::string text, rules_text(*by_rules));
    print_line(text.substr(0, text.find_last_not_of('\n') + 1));
    return Exit::kOk;
  }
  RAFT_TRY_ASSIGN(const auto wanted, arguments.number("--run"));
  const bool only_checks = arguments.has("--check") && !arguments.has("--out");
  check::TraceReader reader(only_checks ? check::Originals::kDrop : check::Originals::kKeep);
  RulesOutcome rules;
  if (by_rules) {
    RAFT_TRY_ASSIGN(auto texts, or_file_error(read_files(names)));
    RAFT_TRY_ASSIGN(rules, apply_rules(*by_rules, texts));
    for (std::size_t i = 0; i < texts.size(); ++i) {
      reader.begin_file(texts[i].name, std::move(rules.line_numbers[i]));
      RAFT_TRY(or_file_error(add_part(reader, texts[i].text)));
    }
    reader.doubt(rules.doubts);
  } else {
    RAFT_TRY(or_file_error(stream_files(names, reader)));
  }
  auto runs = std::move(reader).finish();
  if (!runs) return fail(Exit::kFile, no_trace(runs.error()));
  if (runs->empty()) return fail(Exit::kFile, nothing_to_check(names));
  for (check::PackedRun& each : *runs) {
    each.remarks.insert(each.remarks.end(), rules.remarks.begin(), rules.remarks.end());
  }
  const std::size_t count = runs->size();
  const std::uint64_t chosen = wanted.value_or(count);
  if (chosen == 0 || chosen > count) {
    return usage_error("--run " + std::to_string(chosen) + ": there " +
                       (count == 1 ? "is " : "are ") + counted(count, "run"));
  }
  const check::PackedRun& run = (*runs)[chosen - 1];
  if (const auto out = arguments.value("--out")) {
    RAFT_TRY(or_file_error(files::write_file(*out, as_one_file(run))));
    if (!arguments.has("--check")) {
      if (!rules.unread.empty()) message(rules.unread);
      return Exit::kOk;
    }
  }
  if (arguments.has("--check")) {
    const std::string why_nothing = by_rules ? rules.why_nothing : nothing_to_check(names);
    return check_runs(*runs, wanted ? chosen - 1 : 0, chosen,
                      {names.front(), rules.unread, why_nothing});
  }
  // A single trace is opened in place, unless it is a pipe, which can be read only once.
  if (names.size() == 1 && count == 1 && !by_rules && !files::is_stream(names.front())) {
    return view_window(names.front());
  }
  if (count > 1 && !wanted) {
    message("there are " + std::to_string(count) +
            " runs, and this is the last; --run N shows another");
  }
  return show(run, "run-" + std::to_string(chosen));
}

}  // namespace cli
