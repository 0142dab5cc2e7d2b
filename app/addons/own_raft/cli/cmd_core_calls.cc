// raftarium core calls: writes the calls that lead to one event, for a debugger or a test.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/cli/commands.h"
#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/whole_file.h"
#include "raft/node_name.h"

namespace cli {
namespace {

Result<raft::NodeId> called_node(const Arguments& arguments, const session::Session& session) {
  const std::string event = "event " + std::to_string(session.position().events);
  RAFT_TRY_ASSIGN(const std::vector<raft::NodeId> called, step::nodes_called(session));
  if (called.empty()) {
    return usage_error(event + " makes no call to your program; choose another one with --at");
  }
  const std::string calls = event + " calls the program of " + words::names(called);
  const std::optional<std::string> named = arguments.value("--node");
  if (!named && called.size() > 1) return usage_error(calls + "; choose one with --node");
  if (!named) return called.front();
  const std::optional<raft::NodeId> node = scenario::to_node(*named);
  if (!node) return bad_value("--node", "n1 to n9", *named);
  if (std::find(called.begin(), called.end(), *node) != called.end()) return *node;
  return usage_error(calls + ", and not that of " + *named + "; choose another event with --at");
}

}  // namespace

Result<Exit> core_calls_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const session::Target target, arguments.target());
  RAFT_TRY_ASSIGN(std::string out, arguments.path("--out", "file"));
  const std::string core = arguments.value("--core").value_or("");
  const Opened opened = open_run(file, target, core);
  if (!opened.session) return opened.exit;
  const session::Session& session = *opened.session;
  const auto& program = session.cluster().config().program;
  if (program == nullptr) {
    return usage_error(file + " runs the built-in core, which gets no calls; play a scenario " +
                       "with --core CMD");
  }
  RAFT_TRY_ASSIGN(const raft::NodeId node, called_node(arguments, session));
  RAFT_TRY_ASSIGN(const std::string calls, step::calls_until_latest(session, node));
  const std::string name = raft::node_name(node);
  if (out.empty()) out = name + ".calls";
  RAFT_TRY(check_output({out, ".calls"}, arguments));
  RAFT_TRY(or_file_error(files::write_file(out, calls)));

  const auto count = static_cast<std::uint64_t>(std::count(calls.begin(), calls.end(), '\n'));
  const step::DebuggerWay way =
      step::way_to_debugger(core.empty() ? program->command() : core, out);
  if (arguments.has("--json")) {
    print_line(
        json::Object{{"file", out},
                     {"node", node.value},
                     {"event", session.position().events},
                     {"calls", count},
                     {"debugger", json::text_or_null(way.debugger)},
                     {"command", json::verbatim(way.command)},
                     {"hint", way.hint.english()},
                     {"vs_code", way.vs_code.empty() ? nullptr : json::verbatim(way.vs_code)}}
            .text());
    return Exit::kOk;
  }
  const std::string purpose = way.debugger.empty() ? "play them" : "stop there in " + way.debugger;
  print_one_line(out + " has " + counted(count, "call") + " to " + name +
                 ", from its start to event " + std::to_string(session.position().events) +
                 ". To " + purpose + ", run:");
  print_one_line("  " + way.command);
  print_one_line(way.hint.english());
  if (!arguments.has("--vs-code")) return Exit::kOk;
  print(way.vs_code.empty() ? "\nRaftarium has no launch.json for this command.\n"
                            : "\nFor VS Code, put this into .vscode/launch.json:\n" + way.vs_code);
  return Exit::kOk;
}

}  // namespace cli
