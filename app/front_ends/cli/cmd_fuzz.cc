// raftarium fuzz runs many seeds with faults. raftarium shrink makes a failing run smaller.
#include <filesystem>
#include <optional>

#include "app/checking/experiment/known_faults.h"
#include "app/checking/fuzz/dice.h"
#include "app/checking/fuzz/pool.h"
#include "app/checking/fuzz/report.h"
#include "app/checking/fuzz/shrink.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/step_command.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/decisions/rules.h"
#include "app/simulation/own_core/answer.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/error.h"
#include "storage/plain_database.h"

namespace cli {
namespace {

using fuzz::RunSpec;

struct Campaign {
  RunSpec spec;               // all runs share this, except for the seed
  bool each_profile = false;  // the seed selects the profile
  std::uint64_t first = 1;
  std::uint64_t step = 1;
  std::uint64_t count = 0;
  std::uint64_t jobs = 1;
  std::string folder;  // for the recordings of failures; empty: save none
  bool keep_going = false;
  bool json = false;
  bool reached = false;  // count what the runs reach

  // What a child needs to know.
  void carry(session::Parcel& parcel) {
    auto& [unused, ticks, profile, mistake, core, rules, dialect] = spec;
    parcel(ticks, profile, mistake, core, rules, dialect, each_profile, first, step, folder,
           reached);
  }
  std::uint64_t seed(std::uint64_t number) const { return first + step * number; }
  RunSpec run(std::uint64_t number) const {
    RunSpec out = spec;
    out.seed = seed(number);
    if (each_profile) out.profile = static_cast<fuzz::Profile>(out.seed % fuzz::kProfilesInTurn);
    const bool changes_members = each_profile && out.profile == fuzz::Profile::kMembership;
    if (changes_members && !out.core.empty()) out.profile = fuzz::Profile::kAll;
    return out;
  }
};

Status play_seeds(session::Parcel& job, const session::Parent& parent) {
  storage::promise_one_thread();
  storage::stop_counting_memory();  // a campaign opens only databases of its own
  Campaign campaign;
  campaign.carry(job);
  return fuzz::serve_pool(parent, [&](std::uint64_t number) {
    fuzz::ReachCounter counter;
    const fuzz::Played run =
        fuzz::play(campaign.run(number), campaign.reached ? &counter : nullptr);
    return fuzz::encode_report(run, !campaign.folder.empty(),
                               campaign.reached ? counter.reached(run.session) : fuzz::Reached{});
  });
}

const session::JobKind kCampaignJob("campaign", play_seeds);

Status read_seeds(const Arguments& arguments, Campaign& out) {
  RAFT_TRY_ASSIGN(const auto seeds, arguments.seeds());
  out.first = seeds.first;
  out.count = seeds.second - seeds.first + 1;
  RAFT_TRY_ASSIGN(const auto shard, arguments.shard());
  const auto [i, n] = shard;
  out.first += i - 1;
  out.step = n;
  out.count = out.count < i ? 0 : (out.count - i) / n + 1;
  return ok();
}

// Reads --dialect, and checks that the rest of `spec` exists in it.
Status read_dialect(const Arguments& arguments, RunSpec& spec) {
  const auto name = arguments.value("--dialect");
  if (!name) return ok();
  spec.dialect = sim::dialect_of(*name);
  if (!spec.dialect) return bad_value("--dialect", "etcd or figure-2", *name);
  if (!spec.core.empty()) return usage_error("--dialect is for the built-in core, not for --core");
  sim::ClusterConfig config = sim::with_dialect({}, *spec.dialect);
  config.rules = spec.rules;
  Status fits = sim::check_dialect(config);
  if (fits && spec.mistake)
    fits = sim::check_dialect(config, sim::SetMistake{*spec.mistake, true, {}});
  if (fits && spec.profile == fuzz::Profile::kMembership)
    fits = sim::check_dialect(config, sim::Change{});
  if (fits) return ok();
  return usage_error(words::brief_of(fits.error()).english() + "; use --dialect etcd");
}

Result<Campaign> read_campaign(const Arguments& arguments) {
  Campaign out;
  RAFT_TRY(read_seeds(arguments, out));
  RAFT_TRY_ASSIGN(const auto ticks, arguments.number("--ticks", 1, 10'000'000, " ticks"));
  out.spec.core = arguments.value("--core").value_or("");
  const auto given = arguments.value("--profile");
  out.each_profile = given == "each";
  if (given && !out.each_profile) {
    const auto profile = fuzz::profile_of(*given);
    if (!profile) {
      return bad_value("--profile",
                       "calm, network, disk, clocks, membership, reads, all, apply, swarm or each",
                       *given);
    }
    out.spec.profile = *profile;
  }
  out.spec.ticks = ticks.value_or(fuzz::usual_ticks(out.spec));
  RAFT_TRY_ASSIGN(const auto rules,
                  arguments.number("--rules", sim::kOldestModel, sim::kModelVersion, ""));
  out.spec.rules = rules.value_or(sim::kModelVersion);
  out.reached = arguments.has("--reached");
  RAFT_TRY_ASSIGN(out.spec.mistake, arguments.mistake());
  if (arguments.has("--core")) {
    if (out.spec.mistake) return usage_error("--mistake is for the built-in core, not for --core");
    if (out.spec.profile == fuzz::Profile::kApply)
      return usage_error("an own core applies at once, so use --profile all instead of apply");
    if (out.spec.profile == fuzz::Profile::kSwarm)
      return usage_error("the swarm is for the built-in core, so use --profile all or each");
    if (out.reached) return usage_error("--reached is for the built-in core, not for --core");
    const auto program = own::Program::of_command(out.spec.core);
    if (!program) return usage_error("--core: " + program.error().message);
  }
  RAFT_TRY(read_dialect(arguments, out.spec));
  RAFT_TRY_ASSIGN(const auto jobs, arguments.number("--jobs", 1, 1000, " processes"));
  out.jobs = jobs.value_or(core_count());
  RAFT_TRY_ASSIGN(out.folder, arguments.path("--out", "folder"));
  out.keep_going = arguments.has("--keep-going");
  out.json = arguments.has("--json");
  return out;
}

// Starts the user's program once. Returns why it gives no answer, or an empty text.
std::string why_no_core(const std::string& command) {
  if (command.empty()) return {};
  own::Start start;
  start.id = {1};
  start.voters = {{1}, {2}, {3}};
  const auto program = *own::Program::of_command(command);
  const own::Step* step = program->ask(start.id, nullptr, own::call_start(start));
  if (!step->failure.empty()) return step->failure;
  const auto answer = own::read_answer(step->answer, own::Numbers::kTinyKv);
  return answer ? answer->error : "its first answer " + answer.error().message;
}

// Prints how often each option, command and rule was reached, or returns that as JSON.
json::List tell_reached(fuzz::Reached reached, const Campaign& campaign) {
  json::List all;
  const auto tell = [&](const std::string& kind, std::string_view name,
                        const std::string& counted_as) {
    const std::uint64_t count = reached[counted_as];
    const bool explained = count == 0 && campaign.spec.profile == fuzz::Profile::kSwarm;
    const std::string why = explained ? fuzz::why_out_of_reach(counted_as) : "";
    all.add(json::Object{
        {"kind", kind}, {"name", name}, {"count", count}, {"reason", json::text_or_null(why)}});
    if (campaign.json) return;
    print_line_now(kind + " " + std::string(name) + ": " +
                   (count == 0 ? "never" : std::to_string(count)) +
                   (why.empty() ? "" : ", because " + why));
  };
  for (const sim::OptionValue& option : sim::option_values({}, raft::kNoNode))
    tell("option", option.key, "option " + option.key);
  for (const scenario::CommandRow* row : fuzz::cluster_commands())
    tell("command", row->help.word, "command " + std::string(row->help.word));
  for (const decisions::RuleInfo& info : decisions::rule_table())
    tell("rule", info.name, fuzz::counted_name(info.rule));
  return all;
}

// Prints each failure as it arrives, and the totals at the end.
class Findings {
 public:
  explicit Findings(const Campaign& campaign) : campaign_(campaign) {}

  // Takes the result of one run. Returns false if fuzzing should stop.
  bool take(std::uint64_t number, const fuzz::ChildResult& result) {
    const fuzz::SeedReport report = fuzz::decode_report(result.bytes, result.signal);
    ++seeds_;
    for (const auto& [name, count] : report.reached) reached_[name] += count;
    const bool failed = report.outcome.exit != Exit::kOk;
    if (failed) {
      ++failures_;
      if (first_ == Exit::kOk) first_ = report.outcome.exit;
      progress_.hide();
      tell(number, report);
    } else if (!report.outcome.text.empty()) {
      ++undecided_;
      progress_.hide();
      message("seed " + std::to_string(campaign_.seed(number)) + ": " + report.outcome.text);
    }
    // The pool hands over the seeds in order, so the number of workers does not matter.
    if (!report.difference.name.empty() && differing_++ == 0) tell_difference(number, report);
    progress_.show("fuzzing: " + std::to_string(seeds_) + " of " + std::to_string(campaign_.count) +
                   " seeds, " + counted(failures_, "failure"));
    return !failed || (problem_.empty() && campaign_.keep_going);
  }

  Exit finish() {
    progress_.hide();
    const json::List reached = campaign_.reached ? tell_reached(reached_, campaign_) : json::List{};
    if (campaign_.json) {
      json::Object summary{{"seeds", seeds_}, {"failures", failures_}};
      if (campaign_.reached) summary.add("reached", reached);
      if (undecided_ != 0) summary.add("undecided", undecided_);
      if (differing_ != 0) summary.add("differing", differing_).add("difference", difference_);
      print_line_now(summary.text());
    } else {
      print_line_now(counted(seeds_, "seed") + ", " + counted(failures_, "failure") +
                     (undecided_ == 0 ? "" : ", " + std::to_string(undecided_) + " undecided") +
                     (differing_ == 0 ? ""
                                      : "; your core differs from Raft's rules in " +
                                            counted(differing_, "seed")));
    }
    const RunSpec& spec = campaign_.spec;
    if (failures_ > 0 && !spec.mistake && spec.core.empty())
      remark(experiment::known_faults_remark(spec.rules, experiment::RulesFrom::kOption));
    return problem_.empty() ? first_ : fail(Exit::kFile, problem_);
  }

  bool complete() const { return seeds_ == campaign_.count; }
  bool failed() const { return failures_ > 0; }
  std::string so_far() const {
    return "stopped after " + std::to_string(seeds_) + " of " + std::to_string(campaign_.count) +
           " seeds" +
           (seeds_ == 0 ? "" : ", the last was " + std::to_string(campaign_.seed(seeds_ - 1)));
  }

 private:
  std::string keep(std::uint64_t number, const fuzz::SeedReport& report) {
    if (campaign_.folder.empty() || report.recording.empty()) return {};
    const std::string name = "seed-" + std::to_string(campaign_.seed(number)) + ".raftrec";
    const std::string path = os::text_of(std::filesystem::path(campaign_.folder) / name);
    Status written = file_kinds::guard_output({path, ".raftrec"});
    if (written) written = files::write_file(path, report.recording);
    if (written) return path;
    problem_ = written.error().message;
    return {};
  }

  void tell(std::uint64_t number, const fuzz::SeedReport& report) {
    const fuzz::Outcome& outcome = report.outcome;
    const RunSpec spec = campaign_.run(number);
    const std::string file = keep(number, report);
    const std::string command = fuzz::command_of(spec);
    const std::string property(outcome.property ? check::property_name(*outcome.property) : "");
    if (campaign_.json) {
      json::Object line;
      line.add_with_text("seed", spec.seed);
      line.add("exit", static_cast<int>(outcome.exit));
      line.add("property", json::text_or_null(property));
      line.add("event", outcome.event);
      line.add("file", json::text_or_null(file));
      line.add("command", command);
      print_line_now(line.text());
      return;
    }
    std::string where;
    if (outcome.property) {
      where = property + " at tick " + sim::short_text({outcome.at.millis}) + ", event " +
              std::to_string(outcome.event) + ": ";
    }
    print_line_now("seed " + std::to_string(spec.seed) + ": " + where + outcome.text);
    if (!file.empty()) print_line_now("  recording: " + file);
    print_line_now("  once more: " + command);
  }

  // Scripts count a failure for each line of JSON before the summary, and for each line that begins
  // with "seed N:". So a difference uses neither form.
  void tell_difference(std::uint64_t number, const fuzz::SeedReport& report) {
    const fuzz::FirstDifference& first = report.difference;
    const RunSpec spec = campaign_.run(number);
    const std::string file = keep(number, report);
    if (campaign_.json) {
      difference_.add_with_text("seed", spec.seed);
      difference_.add("name", first.name).add("node", first.node.value);
      difference_.add("event", first.at.events).add("text", first.text);
      difference_.add("file", json::text_or_null(file)).add("command", fuzz::command_of(spec));
      return;
    }
    progress_.hide();
    print_line_now("first difference, in seed " + std::to_string(spec.seed) + " at tick " +
                   sim::short_text({first.at.at.millis}) + ", event " +
                   std::to_string(first.at.events) + ": " + first.text);
    print_line_now(file.empty()
                       ? "  save it: " + fuzz::command_of(spec) + " --out failures"
                       : "  see it: " + command_for_step(file, first.at.events, spec.core));
  }

  const Campaign& campaign_;
  StatusLine progress_;
  std::uint64_t seeds_ = 0;
  std::uint64_t failures_ = 0;
  std::uint64_t undecided_ = 0;
  std::uint64_t differing_ = 0;  // the seeds in which an own core differs from Raft's rules
  json::Object difference_;
  fuzz::Reached reached_;
  Exit first_ = Exit::kOk;
  std::string problem_;  // why a recording could not be written; empty if all were
};

}  // namespace

Result<Exit> fuzz_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(Campaign campaign, read_campaign(arguments));
  if (!campaign.folder.empty()) RAFT_TRY(make_folder(campaign.folder));
  if (const std::string why = why_no_core(campaign.spec.core); !why.empty()) {
    return fail(Exit::kFile, "'" + campaign.spec.core + "' does not answer as a core: " + why);
  }
  Interrupt interrupt;
  Findings findings(campaign);
  fuzz::PoolWork pool;
  pool.count = campaign.count;
  pool.processes = campaign.jobs;
  pool.kind = &kCampaignJob;
  campaign.carry(pool.common);
  pool.take = [&](std::uint64_t number, const fuzz::ChildResult& result) {
    return findings.take(number, result);
  };
  pool.more = [&] { return !interrupt.came(); };
  if (const Status done = fuzz::run_pool(pool); !done) return fail(Exit::kFile, done.error());
  const Exit exit = findings.finish();
  if (interrupt.came()) {
    if (!findings.complete()) message(findings.so_far());
    // An interrupted run without failures must not exit with 0, so let the signal end the program.
    if (findings.failed() || findings.complete()) interrupt.forget();
  }
  return exit;
}

Result<Exit> shrink_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(std::string out, arguments.path("--out", "file"));
  if (out.empty()) out = os::text_of(std::filesystem::path(file).replace_extension(".min.raftrec"));
  RAFT_TRY(check_output({out, ".raftrec"}, arguments));
  RAFT_TRY_ASSIGN(const auto recording, load_recording(file));

  Interrupt interrupt;
  StatusLine status;
  const auto shrunk =
      fuzz::shrink(recording, [&](const fuzz::RunSize& smallest, std::uint64_t runs) {
        status.show("shrinking: " + fuzz::size_text(smallest) + ", " + std::to_string(runs) +
                    " runs tried");
        return !interrupt.came();
      });
  status.hide();
  if (!shrunk) return fail(replay_exit(shrunk.error()), file + ": " + shrunk.error().message);
  if (const Status done = session::write_recording(out, shrunk->recording); !done) {
    return fail(Exit::kFile, done.error());
  }
  print_line(std::string(check::property_name(shrunk->property)) + " still breaks in " + out);
  print_line("  before: " + fuzz::size_text(shrunk->before));
  print_line("  after:  " + fuzz::size_text(shrunk->after) + " (" + std::to_string(shrunk->runs) +
             " runs tried)");
  if (!shrunk->complete) {
    message("stopped early: that is the smallest so far");
    interrupt.forget();
  }
  return Exit::kOk;
}

}  // namespace cli
