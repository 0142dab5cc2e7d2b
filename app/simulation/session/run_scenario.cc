#include "app/simulation/session/run_scenario.h"

#include <utility>

#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/link_file.h"
#include "app/simulation/session/scenario_run.h"
#include "app/support/files/text_file.h"

namespace session {

RunOutcome run_scenario_text(std::string_view text, std::string_view file,
                             const RunOptions& options) {
  ScenarioRun run(text, file, options);
  run.read({});
  if (!run.is_refused()) run.boot();
  return run.finish();
}

RunOutcome run_scenario_onto(const std::string& path, const std::string& recording,
                             const Target& target, const RunOptions& options) {
  const auto text = files::read_text_file(path, kMaxFileBytes);
  if (!text) return {exit_of_input(text.error()), text.error().message};
  if (link_in(*text)) return only_a_link(path);
  auto script = scenario::parse_script(*text, path);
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
  ScenarioRun run(*std::move(script), path, options);
  run.begin(*std::move(session), 0);
  return run.finish();
}

RunOutcome run_scenario(const std::string& path, const RunOptions& options) {
  const auto text = files::read_text_file(path, kMaxFileBytes);
  if (!text) return {exit_of_input(text.error()), text.error().message};
  if (link_in(*text)) return only_a_link(path);
  return run_scenario_text(*text, path, options);
}

}  // namespace session
