#include "app/front_ends/cli/explain_source.h"

#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "app/front_ends/cli/output.h"
#include "app/simulation/own_core/program.h"
#include "app/support/files/text_file.h"
#include "app/support/os/files.h"

namespace cli {
namespace {

using step::ListedLine;

constexpr std::size_t kSourceRows = 60;

Result<std::string> source_folder(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(std::string folder, arguments.path("--source", "folder"));
  std::error_code ignored;
  if (std::filesystem::is_directory(folder, ignored)) return folder;
  return bad_value("--source", "the folder of your source files", folder);
}

bool is_newer_file(const std::string& path, const std::string& other) {
  const auto facts = os::facts_of(path), other_facts = os::facts_of(other);
  return facts && other_facts && facts->written > other_facts->written;
}

json::Object listed_line_json(const ListedLine& line) {
  constexpr const char* kKinds[] = {"head", "ran", "idle", "fold"};
  const bool folds = line.kind == ListedLine::Kind::kFold;
  return {{"kind", kKinds[static_cast<std::size_t>(line.kind)]},
          {"line", folds ? nullptr : json::Value(line.number)},
          {"text", json::text_or_null(line.text)},
          {"remark", json::text_or_null(line.remark.english())},
          {"folded", json::list_of(line.folded, listed_line_json)}};
}

json::Object ran_function_json(const step::RanFunction& function) {
  return {{"name", function.name},
          {"file", function.file},
          {"line", function.line},
          {"ran", function.ran}};
}

// Nobody can click a fold in a terminal, so one with lit lines is printed open.
void print_listed_lines(const std::vector<ListedLine>& lines) {
  constexpr std::size_t kDigits = 5;
  const auto is_lit = [](const ListedLine& line) { return line.kind == ListedLine::Kind::kRan; };
  for (const ListedLine& line : lines) {
    const std::string remark = line.remark.english();
    if (line.kind != ListedLine::Kind::kFold) {
      std::string number = std::to_string(line.number);
      number.insert(0, kDigits - std::min(kDigits, number.size()), ' ');
      if (line.kind == ListedLine::Kind::kHead) print_line("");
      print_one_line((is_lit(line) ? ">" : " ") + number + "  " + line.text +
                     (remark.empty() ? "" : "  [" + remark + "]"));
      continue;
    }
    const bool opens = std::any_of(line.folded.begin(), line.folded.end(), is_lit);
    const bool has_functions = opens && line.folded.front().kind == ListedLine::Kind::kHead;
    if (has_functions) print_line("");
    if (has_functions || !opens) print_one_line("        [" + remark + "]");
    if (opens) print_listed_lines(line.folded);
  }
}

// Says what to do on the command line.
std::string why_no_source(const step::OwnLines& lines) {
  std::string why = lines.why.english();
  if (lines.lack == step::NoLines::kNeedsCommand) return why + " Add --core CMD.";
  return lines.folder.empty() ? why : why + " It is in " + lines.folder + ".";
}

}  // namespace

Result<Sourced> source_asked_for(const Arguments& arguments, const session::Session& session,
                                 const step::Account& account, step::Blame blame) {
  if (!arguments.has("--source")) return Sourced();
  RAFT_TRY_ASSIGN(const std::string folder, source_folder(arguments));
  const auto& program = session.cluster().config().program;
  if (program == nullptr)
    return usage_error("--source needs a trace, or a run of your own core (--core CMD)");
  if (const auto core = arguments.value("--core"))
    RAFT_TRY(or_usage_error(program->allow(*core), "--core: "));
  const raft::NodeId node = account.nodes.empty() ? raft::kNoNode : account.nodes.front().node;
  step::OwnLines lines = step::LineFinder().latest(session, node, folder, kSourceRows, blame);
  const std::string& run = arguments.rest().front();
  if (lines.lack == step::NoLines::kHasLines && files::ending_of(run) == ".raftrec" &&
      is_newer_file(folder + "/" + lines.listing.file, run))
    lines.listing.caption =
        words::phrase("Edited since the run; the lit lines give the same answer");
  return Sourced(std::move(lines));
}

Result<Sourced> source_asked_for(const Arguments& arguments, const explain::Trace& trace) {
  if (!arguments.has("--source")) return Sourced();
  RAFT_TRY_ASSIGN(const std::string folder, source_folder(arguments));
  return Sourced(trace.latest_source(folder, kSourceRows));
}

json::Object source_json(const step::OwnLines& lines) {
  const bool listed = lines.lack == step::NoLines::kHasLines;
  return {{"file", json::text_or_null(lines.listing.file)},
          {"text", listed ? lines.listing.caption.english() : why_no_source(lines)},
          {"complete", listed && lines.listing.complete},
          {"functions", json::list_of(lines.listing.functions, ran_function_json)},
          {"lines", json::list_of(lines.listing.lines, listed_line_json)}};
}

void print_source(const step::OwnLines& lines) {
  print_line("");
  if (lines.lack != step::NoLines::kHasLines)
    return print_one_line("source: " + why_no_source(lines));
  print_one_line(lines.listing.file + ": " + lines.listing.caption.english() + " (>)");
  print_listed_lines(lines.listing.lines);
}

}  // namespace cli
