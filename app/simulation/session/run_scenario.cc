#include "app/simulation/session/run_scenario.h"

#include <algorithm>
#include <filesystem>

#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/folder_writer.h"
#include "app/simulation/session/link_file.h"
#include "app/support/files/named_file.h"
#include "app/support/files/text_file.h"
#include "os/paths.h"
#include "storage/folder_lock.h"
#include "storage/node_store.h"
#include "storage/plain_database.h"

namespace session {
namespace {

const check::Violation* first_unexpected(const Session& session) {
  for (const check::Violation& violation : session.violations()) {
    if (!violation.expected) return &violation;
  }
  return nullptr;
}

Exit exit_of(const Error& error) {
  return error.code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile;
}

// Reads the databases that the header's `disk-images` names.
Result<DiskImages> disk_images_of(const scenario::Script& script, std::string_view file) {
  RAFT_TRY_ASSIGN(const std::string folder, files::named_by(file, *script.disk_images));
  RAFT_TRY_ASSIGN(DiskImages images, read_disk_images(folder));
  if (script.nodes_given && images.size() != script.config.nodes) {
    return Error{Code::kInvalidArgument,
                 script.disk_images_place.text() + ": the folder has databases of " +
                     std::to_string(images.size()) + " nodes, the cluster has " +
                     std::to_string(script.config.nodes) + " nodes"};
  }
  return images;
}

// Returns the number of nodes in the cluster whose databases are in the directory. A node that has
// lost its database still counts if another database lists it as a member. Returns 0 if there are
// no databases.
Result<std::uint64_t> nodes_on_files(const std::string& directory) {
  RAFT_TRY(finish_next_set(directory));
  RAFT_TRY_ASSIGN(const auto looking, storage::FolderLock::look(directory));
  const auto file = [&](std::uint64_t id) {
    return std::filesystem::path(directory) / storage::NodeStore::file_name({id});
  };
  std::error_code error;
  std::uint64_t last = 0;
  for (std::uint64_t id = 1; id <= sim::kMaxNodes; ++id) {
    if (std::filesystem::exists(file(id), error)) last = id;
  }
  for (std::uint64_t id = 1; id < last; ++id) {
    if (last <= sim::ClusterConfig().nodes || std::filesystem::exists(file(id), error)) continue;
    return Error{Code::kNotFound, os::text_of(file(last)) + " is there, and " +
                                      os::text_of(file(id)) +
                                      " is not; a cluster starts with all nodes up to its last"};
  }
  if (last == 0) return last;
  if (const auto members = storage::members_in(directory, sim::kMaxNodes)) {
    for (const auto* list : {&members->voters, &members->learners}) {
      for (const raft::NodeId node : *list) last = std::max(last, node.value);
    }
  }
  return last;
}

// Describes the first `never` or `expect` that could not have failed in this cluster. Empty if
// there is none.
std::string idle_check(const std::vector<scenario::Statement>& statements,
                       const sim::ClusterView& cluster) {
  for (const scenario::Statement& statement : statements) {
    if (!statement.unresolved.empty()) continue;
    std::optional<std::string> why;
    if (const auto* never = std::get_if<scenario::Never>(&statement.what)) {
      why = scenario::why_never(never->predicate, true, &cluster);
    } else if (const auto* expect = std::get_if<scenario::Expect>(&statement.what)) {
      why = scenario::why_never(expect->predicate, false, &cluster);
    }
    if (why) return statement.place.text() + ": this line checks nothing: " + *why;
  }
  return {};
}

// Runs the statements until one fails.
RunOutcome carry_out(Session session, const std::vector<scenario::Statement>& statements,
                     std::string_view file, const RunOptions& options) {
  if (options.begun) {
    const Status begun = options.begun(session);
    if (!begun) return {Exit::kFile, begun.error().message};
  }
  session.set_listener(options.listener);
  RunOutcome outcome;
  for (const scenario::Statement& statement : statements) {
    const Status status = session.execute(statement);
    if (status) continue;
    const bool order = std::holds_alternative<scenario::ExpectLinearizable>(statement.what);
    outcome.exit = order ? Exit::kNotLinearizable : Exit::kFailed;
    outcome.message = status.error().message;
    break;
  }
  outcome.session = std::move(session);
  const Verdict verdict = conclude(*outcome.session, file);
  if (verdict.exit != Exit::kOk) outcome.exit = verdict.exit;
  (outcome.message.empty() && verdict.exit != Exit::kOk ? outcome.message : outcome.note) =
      verdict.text;
  if (statements.empty() && outcome.note.empty())
    outcome.note = std::string(file) + ": there is no command in it";
  if (outcome.exit == Exit::kOk && outcome.note.empty())
    outcome.note = idle_check(statements, outcome.session->view());
  outcome.session->set_listener(nullptr);
  return outcome;
}

// A link without an address begins with #, and would pass for a comment.
RunOutcome only_a_link(const std::string& path) {
  return {Exit::kUsage, path + ": holds a link, and no scenario"};
}

}  // namespace

Verdict conclude(Session& session, std::string_view file) {
  const check::LinearizabilityReport report = session.check_linearizability();
  if (const check::Violation* violation = first_unexpected(session)) {
    const Exit exit = violation->property == check::Property::kLinearizability
                          ? Exit::kNotLinearizable
                      : violation->property == check::Property::kLiveness ? Exit::kNoProgress
                                                                          : Exit::kViolated;
    return {exit, std::string(file) + ": violated: " + violation_text(*violation)};
  }
  if (report.verdict != check::Verdict::kUnknown) return {};
  return {Exit::kOk, std::string(file) +
                         ": it stays unknown whether it is linearizable: " + report.text.english()};
}

RunOutcome run_scenario_text(std::string_view text, std::string_view file,
                             const RunOptions& options) {
  auto script = scenario::parse_script(text, file);
  if (!script) return {Exit::kUsage, script.error().message};
  if (script->disk_images && !options.disk_directory.empty()) {
    return {Exit::kUsage,
            std::string(file) + ": disk-images need simulated disks, not plain files"};
  }
  DiskImages images;
  std::uint64_t stored = 0;  // the number of nodes in existing databases
  if (script->disk_images) {
    auto read = disk_images_of(*script, file);
    if (!read) return {exit_of(read.error()), read.error().message};
    images = *std::move(read);
    stored = images.size();
  }
  if (!options.disk_directory.empty()) {
    std::error_code error;
    std::filesystem::create_directories(options.disk_directory, error);
    if (error) {
      return {Exit::kFile, options.disk_directory + ": " + error.message()};
    }
    const auto nodes = nodes_on_files(options.disk_directory);
    if (!nodes) return {Exit::kFile, nodes.error().message};
    stored = *nodes;
  }
  if (stored != 0 && !script->nodes_given) {
    script = scenario::parse_script(text, file, stored);
    if (!script) return {Exit::kUsage, script.error().message};
  }
  if (options.seed) script->config.seed = *options.seed;
  if (!options.core.empty()) {
    auto program = own::Program::of_command(options.core);
    if (!program) return {Exit::kUsage, "--core: " + program.error().message};
    script->config.program = *std::move(program);
  }
  script->config.disk_directory = options.disk_directory;
  auto session = Session::start(script->config, std::move(images));
  if (!session) {
    return {options.disk_directory.empty() ? exit_of(session.error()) : Exit::kFile,
            std::string(file) + ": " + session.error().message};
  }
  return carry_out(*std::move(session), script->statements, file, options);
}

RunOutcome run_scenario_onto(const std::string& path, const std::string& recording,
                             const Target& target, const RunOptions& options) {
  const auto text = files::read_text_file(path, kMaxFileBytes);
  if (!text) return {exit_of(text.error()), text.error().message};
  if (link_in(*text)) return only_a_link(path);
  const auto script = scenario::parse_script(*text, path);
  if (!script) return {Exit::kUsage, script.error().message};
  if (script->config != sim::ClusterConfig() || script->nodes_given || script->disk_images) {
    return {
        Exit::kUsage,
        path + ": what goes on with a recording has no header; put `say` or another command first"};
  }
  auto session = Session::open(recording, target);
  if (!session) {
    const Code code = session.error().code;
    const Exit exit = code == Code::kCorruption ? Exit::kReplay
                      : code == Code::kNotFound ? Exit::kUsage
                                                : Exit::kFile;
    return {exit, session.error().message};
  }
  if (!options.core.empty()) {
    const auto& program = session->cluster().config().program;
    if (!program) {
      return {Exit::kUsage,
              recording + ": was made with the built-in core, so that --core has no use"};
    }
    if (const Status allowed = program->allow(options.core); !allowed) {
      return {Exit::kUsage, "--core: " + allowed.error().message};
    }
  }
  return carry_out(*std::move(session), script->statements, path, options);
}

RunOutcome run_scenario(const std::string& path, const RunOptions& options) {
  const auto text = files::read_text_file(path, kMaxFileBytes);
  if (!text) return {exit_of(text.error()), text.error().message};
  if (link_in(*text)) return only_a_link(path);
  return run_scenario_text(*text, path, options);
}

}  // namespace session
