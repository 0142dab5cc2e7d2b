// raftarium core check: tests a user's own Raft program against the rules of Raft.
#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/checking/core_check/causes.h"
#include "app/checking/core_check/play.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/support/characters/json_writer.h"
#include "os/paths.h"

namespace cli {
namespace {

using core_check::Behaviour;
using core_check::Outcome;

// What became of one behaviour.
struct Row {
  const Behaviour& behaviour;
  const Outcome& outcome;
  std::optional<std::string> stopped_by;  // an earlier behaviour whose failure explains this one
  std::string recording;

  bool fails() const { return !outcome.holds && outcome.checked && !stopped_by; }
  std::string why() const {
    return stopped_by ? "not checked: first mend what fails in " + *stopped_by : outcome.why;
  }
};

std::string json_line(const Row& row) {
  const Outcome& outcome = row.outcome;
  json::Object line{{"name", row.behaviour.name},
                    {"part", row.behaviour.part},
                    {"holds", outcome.holds},
                    {"text", row.behaviour.title},
                    {"why", json::text_or_null(row.why())},
                    {"event", outcome.holds ? nullptr : json::Value(outcome.event)},
                    {"recording", json::text_or_null(row.recording)}};
  if (!outcome.holds && !row.fails()) line.add("checked", false);
  if (row.fails() && outcome.timed_out) line.add("timed_out", true);
  if (row.fails() && !outcome.difference.empty()) line.add("difference", outcome.difference);
  if (!outcome.suspicion.empty()) line.add("suspicion", outcome.suspicion);
  return line.text();
}

std::string plain_line(const Row& row) {
  const std::string& part = row.behaviour.part;
  std::string out = row.fails() ? "FAILS  " : "?      ";
  if (row.outcome.holds) out = "holds  ";
  out += part;
  out.append(part.size() < 5 ? 5 - part.size() : 1, ' ');
  out += row.behaviour.title;
  const std::string suspicion =
      row.outcome.suspicion.empty() || row.outcome.why.starts_with(row.outcome.suspicion)
          ? ""
          : "; a suspicion: " + row.outcome.suspicion;
  if (row.outcome.holds) return out + suspicion;
  if (row.stopped_by) return out + ": " + row.why();
  out += ": " + row.outcome.why + suspicion;
  if (row.recording.empty()) return out;
  return out + "; see it: raftarium " + row.recording +
         " --at event:" + std::to_string(row.outcome.event);
}

struct Counts {
  std::size_t hold = 0;
  std::size_t fail = 0;
  std::size_t unchecked = 0;
};

std::string summary(const Counts& counts) {
  std::string out = std::to_string(counts.hold) + " of " +
                    std::to_string(counts.hold + counts.fail + counts.unchecked) +
                    " behaviours hold";
  if (counts.unchecked > 0)
    out += ", and " + std::to_string(counts.unchecked) + " could not be checked";
  if (counts.fail > 0) out += "; begin with the first that fails, since others build on it";
  return out;
}

Result<std::vector<Behaviour>> chosen_behaviours(std::vector<Behaviour> behaviours,
                                                 const Arguments& arguments) {
  if (const auto part = arguments.value("--part")) {
    std::erase_if(behaviours, [&part](const Behaviour& one) { return one.part != *part; });
    if (behaviours.empty()) {
      return Error{Code::kInvalidArgument, arguments.has("--lab")
                                               ? "with --lab, --part expects 3A, 3B, 3C or 3D"
                                               : "--part expects 2AA, 2AB, 2AC, 2C or 3A"};
    }
  }
  const auto name = arguments.value("--only");
  if (!name) return behaviours;
  std::string names;
  for (const Behaviour& one : behaviours) {
    if (one.name == *name) return std::vector{one};
    names += (names.empty() ? "" : ", ") + one.name;
  }
  return Error{Code::kInvalidArgument, "--only expects one of " + names};
}

// Plays behaviours, and prints a line for each.
class CoreChecker {
 public:
  CoreChecker(std::string command, std::string folder, bool json)
      : command_(std::move(command)), folder_(std::move(folder)), json_(json) {}

  Result<Exit> run(const std::vector<Behaviour>& chosen, const std::vector<Behaviour>& course) {
    for (std::size_t i = 0; i < chosen.size() && !interrupt_.came(); ++i) {
      const Behaviour& behaviour = chosen[i];
      const auto outcome =
          play(behaviour, std::to_string(i + 1) + " of " + std::to_string(chosen.size()));
      if (interrupt_.came()) break;
      if (!outcome) return fail(Exit::kUsage, outcome.error());
      if (!outcome->answers) {
        return fail(Exit::kFile, "'" + command_ + "' does not answer as a core: " + outcome->why +
                                     "; a copy of skeleton.py does (docs/own-core.md)");
      }
      Status reported = outcome->checked ? ok() : report_failed_basis(behaviour, course);
      if (reported) reported = report(behaviour, *outcome);
      if (!reported) return fail(Exit::kFile, reported.error());
    }
    if (!json_ && !interrupt_.came()) print_line(summary(counts_));
    return counts_.fail == 0 ? Exit::kOk : Exit::kViolated;
  }

 private:
  Result<Outcome> play(const Behaviour& behaviour, const std::string& label) {
    played_.insert(behaviour.name);
    progress_.show(label + ": " + behaviour.title);
    auto outcome = core_check::play(behaviour, command_, [this] { return !interrupt_.came(); });
    progress_.hide();
    return outcome;
  }

  // Plays what the behaviour builds on, even if the user has not chosen it. Otherwise a core that
  // elects nobody would pass every later part.
  Status report_failed_basis(const Behaviour& behaviour, const std::vector<Behaviour>& course) {
    const std::vector<std::string>& bases = behaviour.builds_on;
    for (const Behaviour& basis : course) {
      if (causes_.failed_basis(behaviour)) break;
      if (played_.contains(basis.name) || std::count(bases.begin(), bases.end(), basis.name) == 0)
        continue;
      const auto outcome = play(basis, "an earlier behaviour");
      if (interrupt_.came() || !outcome) break;
      if (outcome->checked && !outcome->holds) return report(basis, *outcome);
    }
    return ok();
  }

  Status report(const Behaviour& behaviour, const Outcome& outcome) {
    Row row{behaviour, outcome, causes_.add(behaviour, outcome), {}};
    if (outcome.holds) {
      ++counts_.hold;
    } else {
      ++(row.fails() ? counts_.fail : counts_.unchecked);
    }
    if (row.fails() && !folder_.empty()) {
      row.recording = os::text_of(std::filesystem::path(folder_) / (behaviour.name + ".raftrec"));
      RAFT_TRY(outcome.session->save(row.recording));
    }
    print_line_now((json_ ? json_line : plain_line)(row));
    return ok();
  }

  std::string command_;
  std::string folder_;
  bool json_;
  Interrupt interrupt_;  // delays Ctrl+C until the processes of the user's program have ended
  StatusLine progress_;
  Counts counts_;
  core_check::Causes causes_;
  std::set<std::string> played_;
};

}  // namespace

Result<Exit> core_check_command(const Arguments& arguments) {
  const std::string& command = arguments.rest().front();
  if (arguments.rest().size() > 1) {
    return fail(Exit::kUsage, "put quotes around a command of several words: \"" + command + " " +
                                  arguments.rest()[1] + "\"");
  }
  RAFT_TRY_ASSIGN(const std::string folder, arguments.path("--out", "folder"));
  if (!folder.empty()) RAFT_TRY(make_folder(folder));
  const std::vector<Behaviour> course = core_check::all(
      arguments.has("--lab") ? core_check::Course::kMit : core_check::Course::kTinyKv);
  const auto chosen = chosen_behaviours(course, arguments);
  if (!chosen) return fail(Exit::kUsage, chosen.error().message);
  return CoreChecker(command, folder, arguments.has("--json")).run(*chosen, course);
}

}  // namespace cli
