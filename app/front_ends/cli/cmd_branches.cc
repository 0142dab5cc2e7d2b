// raftarium branches, raftarium diff: list a recording's branches, and find where two runs differ.
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/difference.h"
#include "app/simulation/session/position_text.h"
#include "app/simulation/session/recording.h"
#include "app/support/characters/json_writer.h"

namespace cli {
namespace {

using session::position_text;

json::Object branch_json(const session::Recording& recording, const session::Branch& branch) {
  std::optional<std::string> parent;
  sim::Position from;
  if (branch.fork) {
    parent = recording.branch(branch.fork->parent).name;
    from = branch.fork->at;
  }
  const sim::Position end = session::end_position(branch);
  return {{"name", branch.name},
          {"parent", parent},
          {"tick", json::thousandths(from.at.millis)},
          {"event", from.events},
          {"end", json::thousandths(end.at.millis)},
          {"end_event", end.events}};
}

std::string branch_text(const session::Recording& recording, std::size_t number) {
  const session::Branch& branch = recording.branch(number);
  std::string line = (number == recording.active ? "* " : "  ") + branch.name;
  if (branch.fork) {
    line += ", from " + recording.branch(branch.fork->parent).name + " at " +
            position_text(branch.fork->at);
  }
  line += ", up to " + position_text(session::end_position(branch)) + ", " +
          std::to_string(branch.commands.size()) + " commands";
  return line + (number == 0 ? "" : " of its own");
}

Result<std::size_t> branch_named(const std::string& file, const session::Recording& recording,
                                 const std::string& name) {
  if (const auto found = recording.find_branch(name)) return *found;
  std::vector<std::string> known;
  for (std::size_t i = 0; i < recording.branches(); ++i) known.push_back(recording.branch(i).name);
  return usage_error(file + ": there is no branch '" + name + "'; there is " + joined(known, ", "));
}

std::string text_of(const session::Difference& found, const std::string& a, const std::string& b) {
  if (found.equal) return "equal, up to the end at " + position_text(found.at);
  if (found.field == "end") {
    return "equal up to " + position_text(found.at) + ": " + a + " ends at " + found.first + ", " +
           b + " at " + found.second;
  }
  return "the first difference is behind " + position_text(found.at) + ": " + found.field + " is " +
         found.first + " in " + a + ", " + found.second + " in " + b;
}

json::Object json_of(const session::Difference& found) {
  if (found.equal)
    return {{"equal", true}, {"tick", nullptr}, {"event", nullptr}, {"field", nullptr}};
  return {{"equal", false},
          {"tick", json::thousandths(found.at.at.millis)},
          {"event", found.at.events},
          {"field", found.field}};
}

}  // namespace

Result<Exit> branches_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const auto recording, load_recording(arguments.rest().front()));
  if (arguments.has("--json")) {
    json::List list;
    for (std::size_t i = 0; i < recording.branches(); ++i) {
      list.add(branch_json(recording, recording.branch(i)));
    }
    print_line(list.text());
    return Exit::kOk;
  }
  if (!recording.title.empty()) print_line(recording.title);
  for (std::size_t i = 0; i < recording.branches(); ++i) print_line(branch_text(recording, i));
  return Exit::kOk;
}

Result<Exit> diff_command(const Arguments& arguments) {
  const std::vector<std::string>& rest = arguments.rest();
  const bool one_file = rest.size() == 3;
  RAFT_TRY_ASSIGN(const auto a, load_recording(rest[0]));
  RAFT_TRY_ASSIGN(const auto b, one_file ? a : load_recording(rest[1]));
  std::size_t branch_a = a.active;
  std::size_t branch_b = b.active;
  if (one_file) {
    RAFT_TRY_ASSIGN(branch_a, branch_named(rest[0], a, rest[1]));
    RAFT_TRY_ASSIGN(branch_b, branch_named(rest[0], a, rest[2]));
  }
  StatusLine progress;
  const auto found =
      session::first_difference(a, branch_a, b, branch_b, progress.percent("comparing"));
  if (!found) {
    return fail(found.error().code == Code::kCorruption ? Exit::kReplay : Exit::kFile,
                rest[0] + ", " + rest[1] + ": " + found.error().message);
  }
  if (arguments.has("--json")) {
    print_line(json_of(*found).text());
  } else {
    print_line(text_of(*found, rest[one_file ? 1 : 0], rest[one_file ? 2 : 1]));
  }
  return Exit::kOk;
}

}  // namespace cli
