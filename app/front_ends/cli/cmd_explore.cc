// raftarium explore: tries everything that can happen to a small cluster.
#include <array>
#include <chrono>
#include <optional>

#include "app/checking/experiment/known_faults.h"
#include "app/checking/explore/interaction.h"
#include "app/checking/explore/schedule.h"
#include "app/checking/explore/search.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/impossible.h"
#include "app/support/characters/json_writer.h"

namespace cli {
namespace {

struct Asked {
  explore::Question question;
  explore::Limits limits;
  std::string from;  // the run to start from; empty: start with new nodes
  std::string out;   // the file to write; empty: standard output
  bool json = false;
};

struct Bound {
  const char* option;
  std::uint64_t explore::Bounds::*field;
  std::uint64_t least;
  std::uint64_t most;
};

constexpr std::array kBounds = {
    Bound{"--nodes", &explore::Bounds::nodes, 1, explore::kMostNodes},
    Bound{"--terms", &explore::Bounds::terms, 1, explore::kMostTerms},
    Bound{"--campaigns", &explore::Bounds::campaigns, 1, explore::kMostOfAKind},
    Bound{"--entries", &explore::Bounds::entries, 1, explore::kMostEntries},
    Bound{"--crashes", &explore::Bounds::crashes, 0, explore::kMostOfAKind},
    Bound{"--duplicates", &explore::Bounds::duplicates, 0, explore::kMostOfAKind},
    Bound{"--changes", &explore::Bounds::changes, 0, explore::kMostOfAKind},
    Bound{"--transfers", &explore::Bounds::transfers, 0, explore::kMostOfAKind},
    Bound{"--compactions", &explore::Bounds::compactions, 0, explore::kMostOfAKind},
    Bound{"--reads", &explore::Bounds::reads, 0, explore::kMostReads},
    Bound{"--rules", &explore::Bounds::rules, sim::kOldestModel, sim::kModelVersion},
};

Status read_bounds(const Arguments& arguments, explore::Bounds& out) {
  // The default of three crashes lets a computer with two CPU cores finish within ten minutes. A
  // search for --mistake or --until seldom needs more than one crash.
  const bool looks_for_something = arguments.has("--mistake") || arguments.has("--until");
  out.crashes = looks_for_something ? 1 : 3;
  for (const Bound& bound : kBounds) {
    RAFT_TRY_ASSIGN(const auto given, arguments.number(bound.option, bound.least, bound.most, ""));
    if (given) out.*bound.field = *given;
  }
  out.pre_vote = arguments.has("--pre-vote");
  out.single_entries = arguments.has("--single-entries");
  RAFT_TRY_ASSIGN(const auto mistake, arguments.mistake());
  if (mistake) out.mistakes.set(*mistake, true);
  RAFT_TRY_ASSIGN(const auto shard, arguments.shard());
  out.shard = {shard.first - 1, shard.second};
  return ok();
}

// Parses a size such as "4G" or "500M".
std::optional<std::uint64_t> bytes_of(const std::string& text) {
  if (text.empty()) return std::nullopt;
  const std::uint64_t unit = text.back() == 'G' ? 1ull << 30 : text.back() == 'M' ? 1ull << 20 : 0;
  const auto number = scenario::to_number(text.substr(0, text.size() - 1));
  constexpr std::uint64_t kMost = 1ull << 20;  // with "G", this is a pebibyte
  if (unit == 0 || !number || *number == 0 || *number > kMost) return std::nullopt;
  return *number * unit;
}

Result<Asked> read(const Arguments& arguments) {
  Asked out;
  RAFT_TRY(read_bounds(arguments, out.question.bounds));
  out.from = arguments.value("--from").value_or("");
  if (arguments.has("--at") && out.from.empty()) {
    return usage_error("--at needs --from, the run in which that moment is");
  }
  if (const auto until = arguments.value("--until")) {
    RAFT_TRY_ASSIGN(out.question.until, or_usage_error(scenario::parse_goal(*until), "--until: "));
    RAFT_TRY(explore::check_goal(*out.question.until));
  }
  if (const auto memory = arguments.value("--memory")) {
    const auto bytes = bytes_of(*memory);
    if (!bytes) return bad_value("--memory", "a size such as 500M or 4G", *memory);
    out.limits.bytes = *bytes;
  }
  RAFT_TRY_ASSIGN(const auto jobs, arguments.number("--jobs", 1, 256, " threads"));
  out.limits.threads = std::min(jobs.value_or(core_count()), most_threads());
  // With addresses of 32 bits, the search must leave room for its growing tables.
  out.limits.bytes = std::min<std::uint64_t>(out.limits.bytes, SIZE_MAX / 2);
  RAFT_TRY_ASSIGN(out.out, arguments.path("--out", "file"));
  out.json = arguments.has("--json");
  return out;
}

std::string bounds_text(const explore::Bounds& bounds) {
  std::string out = counted(bounds.nodes, "node") + ", " + counted(bounds.terms, "term");
  if (bounds.campaigns > 0) out += ", " + counted(bounds.campaigns, "campaign");
  out += ", " + counted(bounds.entries, "entry", "entries") + ", " +
         counted(bounds.crashes, "crash", "crashes") + ", " +
         counted(bounds.duplicates, "duplicate");
  if (bounds.changes > 0) out += ", " + counted(bounds.changes, "change") + " of members";
  if (bounds.transfers > 0) out += ", " + counted(bounds.transfers, "transfer");
  if (bounds.compactions > 0) out += ", " + counted(bounds.compactions, "compaction");
  if (bounds.reads > 0) out += ", " + counted(bounds.reads, "read");
  if (bounds.single_entries) out += ", one entry a message";
  if (bounds.pre_vote) out += ", pre-vote";
  if (bounds.rules != sim::kModelVersion) out += ", rules " + std::to_string(bounds.rules);
  const explore::Shard& shard = bounds.shard;
  if (shard.count == 1) return out;
  return out + ", shard " + std::to_string(shard.index + 1) + " of " + std::to_string(shard.count);
}

std::string survey_text(const explore::Survey& survey) {
  return counted(survey.states, "state") + ", depth " + std::to_string(survey.depth);
}

// A search with pre-vote may have no depth (see explore::Cover).
std::string progress_text(const explore::Survey& survey) {
  return survey.depth > 0 ? survey_text(survey) : counted(survey.states, "state");
}

std::string json_of(const explore::Outcome& outcome, const explore::Played* played,
                    const std::string& file, const std::string& interaction = {}) {
  constexpr std::array<std::string_view, 5> kEnds = {"whole", "reached", "violation", "memory",
                                                     "stopped"};
  const explore::Survey& survey = outcome.survey;
  json::Object out{{"end", kEnds[static_cast<std::size_t>(outcome.end)]},
                   {"states", survey.states},
                   {"depth", survey.depth},
                   {"moves", survey.tried}};
  if (played == nullptr) return out.text();
  const std::optional<check::Property> broken = played->broken ? played->broken : outcome.broken;
  out.add("property", json::text_or_null(broken ? check::property_name(*broken) : ""));
  out.add("schedule", outcome.schedule.size());
  out.add("file", json::text_or_null(file));
  out.add("scenario", played->scenario);
  if (!interaction.empty()) out.add("interaction", interaction);
  return out.text();
}

// Reports a violation that occurs on bare Raft cores, but not on nodes with a server and a disk.
Exit tell_interaction(const Asked& asked, const explore::Outcome& outcome,
                      const explore::Played& played, const explore::Interaction& interaction) {
  const std::string what = std::string(check::property_name(*outcome.broken)) + " breaks";
  const std::string steps = counted(outcome.schedule.size(), "step");
  std::string file = asked.out;
  if (!file.empty() && !file.ends_with(".txt")) file += ".txt";
  const std::string text =
      "# A shortest schedule after which " + what + " on bare cores: " + steps +
      ".\n# Whole nodes do not break it. `raftarium interact` plays " +
      "this file, and its last command says what is violated.\n\n" + interaction.text;
  Status written = file.empty() ? ok() : file_kinds::guard_output({file, ".txt"}, {asked.from});
  if (written && !file.empty()) written = write_text(file, text);
  if (!written) return fail(Exit::kFile, written.error());
  if (asked.json) {
    print_line(json_of(outcome, &played, file, text));
    return Exit::kViolated;
  }
  print_line(file.empty() ? text : "interaction file: " + file);
  print_line(what + " after " + steps + " (" + survey_text(outcome.survey) +
             "), on bare cores alone. No scenario shows that, but an interaction file does; " +
             "play it with: raftarium interact " + (file.empty() ? "FILE" : file));
  return Exit::kViolated;
}

// Reports the schedule that leads to a violation or to the goal.
Exit tell_schedule(const Asked& asked, const explore::Outcome& outcome) {
  const explore::Played played = explore::play(asked.question, outcome.schedule);
  const bool reached = outcome.end == explore::End::kReached;
  if (!reached && !played.broken) {
    const explore::Interaction interaction = explore::interaction_of(asked.question, outcome);
    if (interaction.problem.empty()) return tell_interaction(asked, outcome, played, interaction);
    message("there is no interaction file of it: " + interaction.problem);
  }
  const std::string steps = counted(outcome.schedule.size(), "step");
  const std::string what =
      reached
          ? scenario::print(*asked.question.until) + " holds"
          : std::string(check::property_name(played.broken.value_or(*outcome.broken))) + " breaks";
  std::string text = "# A shortest schedule after which " + what + ": " + steps + ".\n";
  if (!reached && !played.text.empty()) text += "# " + played.text + "\n";
  text += played.scenario;
  const Status written = asked.out.empty() ? ok() : write_text(asked.out, text);
  if (!written) return fail(Exit::kFile, written.error());
  if (asked.json) {
    print_line(json_of(outcome, &played, asked.out));
  } else {
    print_line(asked.out.empty() ? text : "schedule: " + asked.out);
    print_line(what + " after " + steps + " (" + survey_text(outcome.survey) + ")" +
               (reached || played.text.empty() ? "" : ": " + played.text));
  }
  if (!played.problem.empty()) {
    message("bare cores do it; " + played.problem + ", so that the scenario ends before");
  }
  return reached ? Exit::kOk : Exit::kViolated;
}

Exit tell_nothing(const Asked& asked, const explore::Outcome& outcome) {
  const bool whole = outcome.end == explore::End::kWhole;
  const std::string what = asked.question.until ? "never holds" : "no violation";
  const char* all = asked.question.bounds.shard.count > 1
                        ? "; that is all of this shard, and the others must agree"
                        : "; that is all that can happen";
  const char* rest = outcome.survey.depth > 0 ? "; longer schedules were not searched"
                                              : "; the rest was not searched";
  if (asked.json) {
    print_line(json_of(outcome, nullptr, {}));
  } else {
    print_line(bounds_text(asked.question.bounds) + ": " + what + " in " +
               progress_text(outcome.survey) + (whole ? all : rest));
  }
  if (whole) return asked.question.until ? Exit::kFailed : Exit::kOk;
  const bool memory = outcome.end == explore::End::kMemory;
  message(memory
              ? "the search has used its memory; --memory gives it more, smaller bounds need less"
              : "stopped early");
  return Exit::kIncomplete;
}

// Runs the search until it ends or is interrupted, and shows progress five times a second.
Result<explore::Outcome> search_with_status(Asked asked, const Interrupt& interrupt) {
  using Clock = std::chrono::steady_clock;
  const Clock::time_point begin = Clock::now();
  Clock::time_point shown = begin;
  StatusLine status;
  asked.limits.more = [&](const explore::Survey& survey) {
    const Clock::time_point now = Clock::now();
    if (now - shown > std::chrono::milliseconds(200)) {
      shown = now;
      const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(now - begin);
      const auto rate = survey.states * 1000 / static_cast<std::uint64_t>(passed.count());
      status.show("searching: " + progress_text(survey) + ", " + std::to_string(survey.waiting) +
                  " to go on from, " + std::to_string(rate) + " states a second, " +
                  std::to_string(survey.bytes >> 20) + " MiB");
    }
    return !interrupt.came();
  };
  return explore::search(asked.question, asked.limits);
}

// Reads that overtake writes multiply the states, and no mistake needs them. So a search for a
// mistake tries without them first. `asked` is left with the bounds of the search that counts.
Result<explore::Outcome> search_small_first(Asked& asked, const Interrupt& interrupt) {
  explore::Bounds& bounds = asked.question.bounds;
  if (bounds.reads > 0 && !bounds.mistakes.empty()) {
    bounds.reads_overtake = false;
    auto outcome = search_with_status(asked, interrupt);
    if (!outcome || outcome->end != explore::End::kWhole) return outcome;
    bounds.reads_overtake = true;
  }
  return search_with_status(asked, interrupt);
}

}  // namespace

Result<Exit> explore_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(Asked asked, read(arguments));
  Opened run;
  if (!asked.from.empty()) {
    RAFT_TRY_ASSIGN(const auto target, arguments.target());
    run = open_run(asked.from, target);
    if (!run.session) return run.exit;
    const std::uint64_t rules = session::rules_of(*run.session);
    if (arguments.has("--rules") && asked.question.bounds.rules != rules) {
      return usage_error(asked.from + " plays under rules " + std::to_string(rules) +
                         ", and a search from there keeps them; leave out --rules");
    }
    RAFT_TRY(or_usage_error(explore::make_ready(*run.session, asked.question.bounds),
                            asked.from + ": "));
    asked.question.from = &*run.session;
  }
  Interrupt interrupt;
  const auto outcome = search_small_first(asked, interrupt);
  if (!outcome) return fail(Exit::kUsage, outcome.error());
  const bool found =
      outcome->end == explore::End::kBroken || outcome->end == explore::End::kReached;
  const Exit exit = found ? tell_schedule(asked, *outcome) : tell_nothing(asked, *outcome);
  const explore::Bounds& bounds = asked.question.bounds;
  if (exit == Exit::kViolated && bounds.mistakes.empty() && asked.from.empty())
    remark(experiment::known_faults_remark(bounds.rules, experiment::RulesFrom::kOption));
  interrupt.forget();
  return exit;
}

}  // namespace cli
