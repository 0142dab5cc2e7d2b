#include "app/simulation/session/scenario_run.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/folder_repair.h"
#include "app/simulation/session/folder_writer.h"
#include "app/simulation/session/link_file.h"
#include "app/simulation/session/savepoint.h"
#include "app/support/files/named_file.h"
#include "app/support/os/paths.h"
#include "raft/assert.h"
#include "raft/quorum.h"
#include "storage/folder_lock.h"
#include "storage/node_store.h"
#include "storage/plain_database.h"

namespace session {
namespace {

// Reads the databases that the header's `disk-images` names.
Result<DiskImages> disk_images_of(const scenario::Script& script, std::string_view file,
                                  const DiskImages* given) {
  DiskImages images = given != nullptr ? *given : DiskImages();
  if (given == nullptr) {
    RAFT_TRY_ASSIGN(const std::string folder, files::named_by(file, *script.disk_images));
    RAFT_TRY_ASSIGN(images, read_disk_images(folder));
  }
  if (script.nodes_given && images.size() != script.config.nodes) {
    return Error{Code::kInvalidArgument,
                 script.disk_images_place.text() + ": the folder has databases of " +
                     std::to_string(images.size()) + " nodes, the cluster has " +
                     std::to_string(script.config.nodes) + " nodes"};
  }
  return images;
}

// Returns the number of nodes in the cluster whose databases are in the directory. A node that
// lacks its database still counts if another database lists it as a member. Returns 0 if there are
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
  if (last == 0) return last;
  const auto members = storage::members_in(directory, sim::kMaxNodes);
  const auto is_member = [&](std::uint64_t id) {
    return !members || raft::is_member(*members, {id});
  };
  for (std::uint64_t id = 1; id < last && last > sim::ClusterConfig().nodes; ++id) {
    if (!is_member(id) || std::filesystem::exists(file(id), error)) continue;
    return Error{Code::kNotFound, os::text_of(file(last)) + " is there, and " +
                                      os::text_of(file(id)) +
                                      " is not; a cluster starts with all nodes up to its last"};
  }
  if (!members) return last;
  for (const raft::NodeId node : raft::member_ids(*members)) last = std::max(last, node.value);
  return last;
}

PlainFolder open_plain_folder(const std::string& directory) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (error) return {0, Exit::kFile, directory + ": " + error.message()};
  const std::optional<FolderTrouble> trouble = find_trouble(directory);
  if (trouble && trouble->kind == FolderTrouble::Kind::kMixed)
    return {0, Exit::kViolated, trouble->error_in(directory).message};
  // With an empty disk, a voter could elect a leader that lacks committed entries (§5.4.1).
  if (trouble && trouble->lacks_voter)
    return {0, Exit::kFile, trouble->error_in(directory).message};
  const auto nodes = nodes_on_files(directory);
  if (!nodes) return {0, Exit::kFile, nodes.error().message};
  return {*nodes};
}

// Describes the first `never` or `expect` that could not have failed in this cluster. Empty if
// there is none.
std::string idle_check(const std::vector<scenario::Statement>& statements,
                       const sim::ClusterView& cluster) {
  for (const scenario::Statement& statement : statements) {
    const std::optional<words::Phrase> why = why_idle(statement, cluster);
    if (why) return statement.place.text() + ": this line checks nothing: " + why->english();
  }
  return {};
}

Verdict verdict_after(const check::LinearizabilityReport& report, const Session& session,
                      std::string_view file) {
  if (const check::Violation* violation = first_unexpected(session.violations())) {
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

}  // namespace

std::optional<words::Phrase> why_idle(const scenario::Statement& statement,
                                      const sim::ClusterView& end) {
  if (!statement.unresolved.empty()) return std::nullopt;
  if (const auto* never = std::get_if<scenario::Never>(&statement.what))
    return scenario::why_never(never->predicate, true, &end);
  if (const auto* expect = std::get_if<scenario::Expect>(&statement.what))
    return scenario::why_never(expect->predicate, false, &end);
  return std::nullopt;
}

void use_plain_files(RunOptions& options, std::string directory) {
  options.disk_directory = std::move(directory);
  options.open_folder = open_plain_folder;
}

Exit exit_of_input(const Error& error) {
  return error.code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile;
}

RunOutcome only_a_link(const std::string& path) {
  return {Exit::kUsage, path + ": holds a link, and no scenario"};
}

Verdict conclude(Session& session, std::string_view file) {
  return verdict_after(session.check_linearizability(), session, file);
}

ScenarioRun::ScenarioRun(std::string_view text, std::string_view file, RunOptions options)
    : text_(text),
      file_(file),
      options_(std::move(options)),
      reader_(scenario::script_reader(text, file)) {}

ScenarioRun::ScenarioRun(scenario::Script script, std::string_view file, RunOptions options)
    : file_(file), options_(std::move(options)), script_(std::move(script)) {}

void ScenarioRun::refuse(Exit exit, std::string message) {
  outcome_.exit = exit;
  outcome_.message = std::move(message);
}

bool ScenarioRun::read(const More& more) {
  while (reader_) {
    std::optional<Result<scenario::Script>> parsed = reader_(more);
    if (!parsed) return false;
    reader_ = nullptr;
    if (!*parsed) {
      refuse(Exit::kUsage, parsed->error().message);
      return true;
    }
    script_ = **std::move(parsed);
    if (stored_nodes_ != 0) break;
    find_databases();
    if (is_refused()) return true;
    // The databases decide the size of the cluster, and that decides which lines are valid.
    if (stored_nodes_ != 0 && !script_.nodes_given)
      reader_ = scenario::script_reader(text_, file_, stored_nodes_);
  }
  apply_options();
  if (script_.statements.empty() && link_in(text_)) outcome_ = only_a_link(file_);
  return true;
}

void ScenarioRun::find_databases() {
  const std::string& directory = options_.disk_directory;
  if (script_.disk_images && !directory.empty())
    return refuse(Exit::kUsage, file_ + ": disk-images need simulated disks, not plain files");
  if (script_.disk_images) {
    auto found = disk_images_of(script_, file_, options_.images.get());
    if (!found) return refuse(exit_of_input(found.error()), found.error().message);
    images_ = *std::move(found);
    stored_nodes_ = images_.size();
  }
  if (directory.empty()) return;
  RAFT_ASSERT(options_.open_folder != nullptr);
  PlainFolder folder = options_.open_folder(directory);
  if (folder.exit != Exit::kOk) return refuse(folder.exit, std::move(folder.message));
  stored_nodes_ = folder.nodes;
}

void ScenarioRun::apply_options() {
  sim::ClusterConfig& config = script_.config;
  if (options_.seed) config.seed = *options_.seed;
  config.disk_directory = options_.disk_directory;
  config.program = options_.program;
  if (config.program && !config.program->may_run()) {
    return refuse(Exit::kUsage, file_ + ": the nodes run " + config.program->command() +
                                    ", and nothing new can happen before you start it");
  }
  if (config.program || options_.core.empty()) return;
  auto program = own::Program::of_command(options_.core);
  if (!program) return refuse(Exit::kUsage, "--core: " + program.error().message);
  config.program = *std::move(program);
}

void ScenarioRun::boot() {
  auto session = Session::start(script_.config, std::move(images_));
  if (session) return begin(*std::move(session), 0);
  refuse(options_.disk_directory.empty() ? exit_of_input(session.error()) : Exit::kFile,
         file_ + ": " + session.error().message);
}

void ScenarioRun::begin(Session session, std::size_t next) {
  if (options_.begun) {
    const Status begun = options_.begun(session);
    if (!begun) return refuse(Exit::kFile, begun.error().message);
  }
  session.set_listener(options_.listener);
  outcome_.session = std::move(session);
  next_ = next;
}

std::optional<std::size_t> ScenarioRun::next() const {
  if (outcome_.failed || next_ == script_.statements.size()) return std::nullopt;
  return next_;
}

bool ScenarioRun::run_next(const More& more) {
  const scenario::Statement& statement = script_.statements[next_];
  if (!execution_) execution_.emplace(statement);
  const std::optional<Status> status = execution_->go_on(*outcome_.session, more);
  if (!status) return false;
  if (!*status) outcome_.failed = execution_->failed();
  outcome_.condition_failed = execution_->has_condition_failed();
  undecided_ = execution_->is_undecided();
  execution_.reset();
  ++next_;
  if (*status) return true;
  const bool order = std::holds_alternative<scenario::ExpectLinearizable>(statement.what);
  outcome_.exit = order ? Exit::kNotLinearizable : Exit::kFailed;
  outcome_.error = status->error();
  outcome_.message = outcome_.error.message;
  return true;
}

bool ScenarioRun::conclude(const More& more) {
  Session& session = *outcome_.session;
  const check::LinearizabilityReport* report = answers_.go_on(session, more);
  if (report == nullptr) return false;
  undecided_ = report->verdict == check::Verdict::kUnknown;
  const Verdict verdict = verdict_after(*report, session, file_);
  if (verdict.exit != Exit::kOk) outcome_.exit = verdict.exit;
  (outcome_.message.empty() && verdict.exit != Exit::kOk ? outcome_.message : outcome_.note) =
      verdict.text;
  if (script_.statements.empty() && outcome_.note.empty())
    outcome_.note = file_ + ": there is no command in it";
  if (outcome_.exit == Exit::kOk && outcome_.note.empty())
    outcome_.note = idle_check(script_.statements, session.view());
  session.set_listener(nullptr);
  return true;
}

RunOutcome ScenarioRun::finish() {
  if (is_refused()) return std::move(outcome_);
  while (next()) run_next({});
  conclude({});
  return std::move(outcome_);
}

}  // namespace session
