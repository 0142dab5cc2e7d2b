// raftarium disk: extracts a node's database from a recording, checks one, or boots several.
#include <utility>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/run_report.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/folder_repair.h"
#include "app/support/characters/json_writer.h"
#include "storage/database_check.h"

namespace cli {
namespace {

// The default for --ticks: how long `disk boot` waits for the nodes to agree.
constexpr std::uint64_t kBootTicks = 200;
constexpr std::uint64_t kMostBootTicks = 1'000'000;

// Lets time pass until all nodes agree. Returns false if they do not within `ticks`.
bool run_until_converged(session::Session& session, std::uint64_t ticks) {
  const auto converged = scenario::parse_predicate("converged");
  const sim::Instant end = session.position().at + sim::ticks(ticks);
  raft::Term read_in;
  while (!session.holds(*converged)) {
    const sim::Cluster& cluster = session.cluster();
    // Without a no-op, only a client's entry commits the stored ones. A read changes no key.
    const sim::NodeView* leader = cluster.nodes_view().node(cluster.nodes_view().leader);
    if (cluster.config().is_figure_2() && leader != nullptr &&
        std::exchange(read_in, leader->term) != leader->term) {
      sim::Request read;
      read.operation = sim::Operation::kGet;
      read.key = "x";
      read.via = leader->id;
      (void)session.act(read);
    }
    if (!cluster.has_next() || cluster.next_instant() >= end) {
      session.run_until(end);
      return false;
    }
    session.step_event();
  }
  return true;
}

}  // namespace

Result<raft::NodeId> disk_node_option(const Arguments& arguments) {
  const auto text = arguments.value("--node");
  if (!text) return usage_error("--node is missing: which node, n1 to n9?");
  if (const auto node = scenario::to_node(*text)) return *node;
  return bad_value("--node", "n1 to n9", *text);
}

Result<Exit> disk_extract_command(const Arguments& arguments) {
  const std::string& file = arguments.rest()[0];
  const std::string& out = arguments.rest()[1];
  RAFT_TRY_ASSIGN(const raft::NodeId node, disk_node_option(arguments));
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  const Opened session = open_recording(file, target);
  if (!session.session) return session.exit;
  const auto database = session.session->cluster().database(node);
  if (!database) {
    const bool no_such = session.session->cluster().nodes_view().node(node) == nullptr;
    return fail(no_such ? Exit::kUsage : Exit::kFile, file + ": " + database.error().message);
  }
  RAFT_TRY(or_file_error(session::write_database(out, *database)));
  if (arguments.has("--json")) {
    print_line(json::Object{{"file", out}, {"bytes", database->size()}}.text());
  } else {
    print_line(out + ": the database of n" + std::to_string(node.value) + ", " +
               std::to_string(database->size()) + " bytes");
  }
  return Exit::kOk;
}

Result<Exit> disk_check_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto bytes, or_file_error(session::read_database(file)));
  const storage::DatabaseReport report = storage::check_database(bytes);
  if (arguments.has("--json")) {
    print_line(json::Object{{"ok", report.problems.empty()}, {"problems", report.problems}}.text());
  }
  if (report.problems.empty()) {
    if (!arguments.has("--json")) print_line(file + ": a whole database of a node");
    return Exit::kOk;
  }
  for (const std::string& problem : report.problems) message(file + ": " + problem);
  if (report.usable) message(file + ": a node can start on it all the same");
  return Exit::kFile;
}

Result<Exit> disk_boot_command(const Arguments& arguments) {
  const std::string& folder = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto seed, arguments.number("--seed"));
  RAFT_TRY_ASSIGN(const auto ticks, arguments.number("--ticks"));
  const std::uint64_t patience = ticks.value_or(kBootTicks);
  if (patience > kMostBootTicks) {
    return fail(Exit::kUsage, "--ticks expects at most " + std::to_string(kMostBootTicks));
  }
  RunReport report(arguments);
  RAFT_TRY(report.begin());
  sim::ClusterConfig config;
  config.seed = seed.value_or(config.seed);
  auto session = session::boot_folder(folder, config);
  if (!session) return fail(Exit::kFile, session.error());
  const auto mixed = session::find_mixed_databases(*session);
  RAFT_TRY(or_file_error(report.follow(*session)));
  session->set_listener(&report);
  const bool converged = patience == 0 || run_until_converged(*session, patience);

  session::Verdict verdict = session::conclude(*session, folder);
  session->set_listener(nullptr);
  if (mixed) {
    verdict = {Exit::kViolated, mixed->error_in(folder).message};
  } else if (verdict.exit == Exit::kOk && !converged) {
    verdict = {Exit::kNoProgress, folder + ": the nodes did not come to agree within " +
                                      std::to_string(patience) + " ticks"};
  }
  report.tell_rest(*session);
  if (!verdict.text.empty()) message(verdict.text);
  return report.finish(*session, verdict.exit, verdict.text);
}

}  // namespace cli
