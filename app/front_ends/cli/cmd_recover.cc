// raftarium recover: lists the sessions that a crash of the program left behind.
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/journal.h"
#include "app/simulation/session/position_text.h"
#include "app/support/characters/json_writer.h"

namespace cli {

Result<Exit> recover_command(const Arguments& arguments) {
  const std::string folder = session::journal_folder();
  if (folder.empty()) {
    return fail(Exit::kFile, "there is no home folder, so no run was kept");
  }
  const std::vector<session::LeftBehind> found = session::left_behind(folder);
  if (arguments.has("--json")) {
    const auto json_of = [](const session::LeftBehind& left) {
      return json::Object{
          {"file", left.path},         {"title", left.title},
          {"commands", left.commands}, {"tick", json::thousandths(left.at.at.millis)},
          {"event", left.at.events},   {"problem", json::text_or_null(left.problem)}};
    };
    print_line(json::list_of(found, json_of).text());
    return Exit::kOk;
  }
  if (found.empty()) message("no run was left behind");
  for (const session::LeftBehind& left : found) {
    if (!left.problem.empty()) {
      print_line(left.problem);
      continue;
    }
    std::string line = left.path + ": ";
    if (!left.title.empty()) line += left.title + ", ";
    line += counted(left.commands, "command");
    if (left.branches > 1) line += " on " + std::to_string(left.branches) + " branches";
    print_line(line + ", up to " + session::position_text(left.at));
  }
  if (!found.empty()) message("open one with: raftarium FILE");
  return Exit::kOk;
}

}  // namespace cli
