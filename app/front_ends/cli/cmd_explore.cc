// raftarium explore: everything that can happen to a small cluster.
#include <unistd.h>

#include <array>
#include <chrono>
#include <optional>

#include "app/checking/explore/interaction.h"
#include "app/checking/explore/schedule.h"
#include "app/checking/explore/search.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/interrupt.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/state_json.h"
#include "app/support/files/new_file.h"
#include "app/support/files/whole_file.h"

namespace cli {
namespace {

struct Asked {
  explore::Question question;
  explore::Limits limits;
  std::string from;  // the run with which it begins; empty: new nodes
  std::string out;   // empty: to standard output
  bool json = false;
};

struct Bound {
  std::string_view option;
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
};

Status read_bounds(const Arguments& arguments, explore::Bounds& out) {
  // Where nothing is expected, as much as two cores search whole within ten minutes. What is looked
  // for seldom takes more than one.
  const bool looks_for_something = arguments.has("--mistake") || arguments.has("--until");
  out.crashes = looks_for_something ? 1 : 3;
  for (const Bound& bound : kBounds) {
    const std::string option(bound.option);
    RAFT_TRY_ASSIGN(const auto given, arguments.number(option));
    if (!given) continue;
    if (*given < bound.least || *given > bound.most) {
      return bad_value(option, std::to_string(bound.least) + " to " + std::to_string(bound.most),
                       std::to_string(*given));
    }
    out.*bound.field = *given;
  }
  out.pre_vote = arguments.has("--pre-vote");
  out.single_entries = arguments.has("--single-entries");
  RAFT_TRY_ASSIGN(const auto mistake, arguments.mistake());
  if (mistake) out.mistakes.set(*mistake, true);
  return ok();
}

// "4G", "500M".
std::optional<std::uint64_t> bytes_of(const std::string& text) {
  if (text.empty()) return std::nullopt;
  const std::uint64_t unit = text.back() == 'G' ? 1ull << 30 : text.back() == 'M' ? 1ull << 20 : 0;
  const auto number = scenario::to_number(text.substr(0, text.size() - 1));
  constexpr std::uint64_t kMost = 1ull << 20;  // a pebibyte
  if (unit == 0 || !number || *number == 0 || *number > kMost) return std::nullopt;
  return *number * unit;
}

Result<Asked> read(const Arguments& arguments) {
  Asked out;
  RAFT_TRY(read_bounds(arguments, out.question.bounds));
  out.from = arguments.value("--from").value_or("");
  if (arguments.has("--at") && out.from.empty()) {
    return Error{Code::kInvalidArgument, "--at needs --from, the run in which that moment is"};
  }
  if (const auto until = arguments.value("--until")) {
    auto goal = scenario::parse_predicate(*until);
    if (!goal) return Error{Code::kInvalidArgument, "--until: " + goal.error().message};
    RAFT_TRY(explore::check_goal(*goal));
    out.question.until = *std::move(goal);
  }
  if (const auto memory = arguments.value("--memory")) {
    const auto bytes = bytes_of(*memory);
    if (!bytes) return bad_value("--memory", "a size such as 500M or 4G", *memory);
    out.limits.bytes = *bytes;
  }
  RAFT_TRY_ASSIGN(const auto jobs, arguments.number("--jobs"));
  constexpr std::uint64_t kMaxJobs = 256;
  if (jobs && (*jobs == 0 || *jobs > kMaxJobs)) {
    return bad_value("--jobs", "1 to 256 threads", std::to_string(*jobs));
  }
  const long cores = ::sysconf(_SC_NPROCESSORS_ONLN);
  out.limits.threads = jobs.value_or(cores > 0 ? static_cast<std::uint64_t>(cores) : 1);
  out.out = arguments.value("--out").value_or("");
  if (arguments.has("--out") && out.out.empty()) {
    return Error{Code::kInvalidArgument, "--out expects the name of a file"};
  }
  out.json = arguments.has("--json");
  return out;
}

std::string counted(std::uint64_t count, const std::string& one, const std::string& more) {
  return std::to_string(count) + " " + (count == 1 ? one : more);
}

std::string bounds_text(const explore::Bounds& bounds) {
  std::string out =
      counted(bounds.nodes, "node", "nodes") + ", " + counted(bounds.terms, "term", "terms") +
      ", " +
      (bounds.campaigns == 0 ? "" : counted(bounds.campaigns, "campaign", "campaigns") + ", ") +
      counted(bounds.entries, "entry", "entries") + ", " +
      counted(bounds.crashes, "crash", "crashes") + ", " +
      counted(bounds.duplicates, "duplicate", "duplicates");
  if (bounds.changes > 0)
    out += ", " + counted(bounds.changes, "change", "changes") + " of members";
  if (bounds.transfers > 0) out += ", " + counted(bounds.transfers, "transfer", "transfers");
  if (bounds.compactions > 0) {
    out += ", " + counted(bounds.compactions, "compaction", "compactions");
  }
  if (bounds.reads > 0) out += ", " + counted(bounds.reads, "read", "reads");
  if (bounds.single_entries) out += ", one entry a message";
  return bounds.pre_vote ? out + ", pre-vote" : out;
}

std::string survey_text(const explore::Survey& survey) {
  return counted(survey.states, "state", "states") + ", depth " + std::to_string(survey.depth);
}

std::string json_of(const explore::Outcome& outcome, const explore::Played* played,
                    const std::string& file, const std::string& interaction = {}) {
  constexpr std::array<std::string_view, 5> kEnds = {"whole", "reached", "violation", "memory",
                                                     "stopped"};
  const explore::Survey& survey = outcome.survey;
  std::string out = "{\"end\":\"" + std::string(kEnds[static_cast<std::size_t>(outcome.end)]) +
                    "\",\"states\":" + std::to_string(survey.states) +
                    ",\"depth\":" + std::to_string(survey.depth) +
                    ",\"moves\":" + std::to_string(survey.tried);
  if (played == nullptr) return out + "}";
  const std::optional<check::Property> broken = played->broken ? played->broken : outcome.broken;
  const std::string property(broken ? check::property_name(*broken) : "");
  return out + ",\"property\":" + (broken ? '"' + property + '"' : "null") +
         ",\"schedule\":" + std::to_string(outcome.schedule.size()) +
         ",\"file\":" + (file.empty() ? "null" : session::json_string(file)) +
         ",\"scenario\":" + session::json_string(played->scenario) +
         (interaction.empty() ? "" : ",\"interaction\":" + session::json_string(interaction)) + "}";
}

// What whole nodes do not break, since their server and their disk make up for it.
Exit tell_interaction(const Asked& asked, const explore::Outcome& outcome,
                      const explore::Played& played, const explore::Interaction& interaction) {
  const std::string what = std::string(check::property_name(*outcome.broken)) + " breaks";
  const std::string steps = counted(outcome.schedule.size(), "step", "steps");
  std::string file = asked.out;
  if (!file.empty() && !file.ends_with(".txt")) file += ".txt";
  const std::string text =
      "# A shortest schedule after which " + what + " on bare cores: " + steps +
      ".\n# Whole nodes do not break it. `raftarium interact` plays " +
      "this file, and its last command says what is violated.\n\n" + interaction.text;
  if (!file.empty()) {
    if (const Status written = files::write_file(file, text); !written) {
      return fail(Exit::kFile, written.error());
    }
  }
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

// A violation, or what was looked for.
Exit tell_schedule(const Asked& asked, const explore::Outcome& outcome) {
  const explore::Played played = explore::play(asked.question, outcome.schedule);
  const bool reached = outcome.end == explore::End::kReached;
  if (!reached && !played.broken) {
    const explore::Interaction interaction = explore::interaction_of(asked.question, outcome);
    if (interaction.problem.empty()) return tell_interaction(asked, outcome, played, interaction);
    message("there is no interaction file of it: " + interaction.problem);
  }
  const std::string steps = counted(outcome.schedule.size(), "step", "steps");
  std::string what;
  if (reached) {
    what = scenario::print(*asked.question.until) + " holds";
  } else {
    what = std::string(check::property_name(played.broken.value_or(*outcome.broken))) + " breaks";
  }
  std::string text = "# A shortest schedule after which " + what + ": " + steps + ".\n";
  if (!reached && !played.text.empty()) text += "# " + played.text + "\n";
  text += played.scenario;
  if (!asked.out.empty()) {
    if (const Status written = files::write_file(asked.out, text); !written) {
      return fail(Exit::kFile, written.error());
    }
  }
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
  if (asked.json) {
    print_line(json_of(outcome, nullptr, {}));
  } else {
    print_line(bounds_text(asked.question.bounds) + ": " + what + " in " +
               survey_text(outcome.survey) +
               (whole ? "; that is all that can happen" : "; longer schedules were not searched"));
  }
  if (whole) return asked.question.until ? Exit::kFailed : Exit::kOk;
  const bool memory = outcome.end == explore::End::kMemory;
  message(memory
              ? "the search has used its memory; --memory gives it more, smaller bounds need less"
              : "stopped early");
  return Exit::kIncomplete;
}

// Tells how far it is, several times a second.
class Watch {
 public:
  explicit Watch(const Interrupt& interrupt) : interrupt_(interrupt) {}

  bool operator()(const explore::Survey& survey) {
    const Clock::time_point now = Clock::now();
    if (now - shown_ > std::chrono::milliseconds(200)) {
      shown_ = now;
      const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(now - begin_);
      const auto rate = survey.states * 1000 / static_cast<std::uint64_t>(passed.count());
      status_.show("searching: " + survey_text(survey) + ", " + std::to_string(survey.waiting) +
                   " to go on from, " + std::to_string(rate) + " states a second, " +
                   std::to_string(survey.bytes >> 20) + " MiB");
    }
    return !interrupt_.came();
  }
  void hide() { status_.hide(); }

 private:
  using Clock = std::chrono::steady_clock;
  const Interrupt& interrupt_;
  StatusLine status_;
  Clock::time_point begin_ = Clock::now();
  Clock::time_point shown_ = begin_;
};

}  // namespace

Exit explore_command(const Arguments& arguments) {
  auto asked = read(arguments);
  if (!asked) return fail(Exit::kUsage, asked.error());
  if (!asked->out.empty()) {
    const Status free = files::check_can_write(asked->out);
    if (!free) return fail(Exit::kFile, free.error());
  }
  Opened run;
  if (!asked->from.empty()) {
    const auto target = arguments.target();
    if (!target) return fail(Exit::kUsage, target.error());
    run = open_run(asked->from, *target);
    if (!run.session) return run.exit;
    const Status ready = explore::make_ready(*run.session, asked->question.bounds);
    if (!ready) return fail(Exit::kUsage, asked->from + ": " + ready.error().message);
    asked->question.from = &*run.session;
  }
  Interrupt interrupt;
  Watch watch(interrupt);
  asked->limits.more = [&watch](const explore::Survey& survey) { return watch(survey); };
  const auto outcome = explore::search(asked->question, asked->limits);
  watch.hide();
  if (!outcome) return fail(Exit::kUsage, outcome.error());
  const bool found =
      outcome->end == explore::End::kBroken || outcome->end == explore::End::kReached;
  const Exit exit = found ? tell_schedule(*asked, *outcome) : tell_nothing(*asked, *outcome);
  interrupt.forget();
  return exit;
}

}  // namespace cli
