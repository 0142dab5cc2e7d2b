// raftarium explain: shows how a node has handled one event, or what one tick has changed, or lists
// the decisions of a run or the events that a stop hits.
#include <algorithm>
#include <iterator>

#include "app/explaining/step/account.h"
#include "app/explaining/step/findings.h"
#include "app/explaining/step/open_trace.h"
#include "app/explaining/step/stops.h"
#include "app/front_ends/cli/account_output.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/decisions_output.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/tick_output.h"
#include "app/presenting/way_in.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/words/server_names.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"

namespace cli {
namespace {

// --- Stops

Result<step::NamedStop> stop_to_list(const std::string& text) {
  return or_usage_error(step::find_stop(text),
                        "--hits takes a stop from explain --help, or a predicate: ");
}

step::HitFinder searched_run(const session::Session& session,
                             const std::vector<scenario::Predicate>& predicates) {
  constexpr int kAsksPerSlice = 64;
  step::HitFinder finder;
  StatusLine status;
  const session::Progress progress = status.percent("searching");
  do {
    int asks = 0;
    finder.follow(session, predicates, [&asks] { return ++asks < kAsksPerSlice; });
  } while (progress(finder.permille()) && !finder.done());
  status.hide();
  return finder;
}

// `why_untold` says why the source would not report the stop.
Exit list_hits(const Arguments& arguments, const step::HitFinder& finder, const step::Stops& stops,
               const std::string& why_untold) {
  bool reported = true;
  for (std::size_t i = 0; i < step::kStopKinds; ++i)
    reported = reported && (!stops.kinds[i] || finder.is_reported(i));
  json::List all;
  for (const step::Hit& hit : finder.hits()) {
    if (!hit.counts_for(stops)) continue;
    all.add(
        json::Object{{"event", hit.at.events},
                     {"tick", json::thousandths(hit.at.at.millis)},
                     {"node", hit.node == raft::kNoNode ? nullptr : json::Value(hit.node.value)}});
    if (arguments.has("--json")) continue;
    print_one_line("event:" + std::to_string(hit.at.events) + "  tick " +
                   sim::screen_text(hit.at.at) + "  " + finder.words(hit));
  }
  if (arguments.has("--json")) {
    print_line(json::Object{{"hits", all}, {"reported", reported}}.text());
  } else if (all.empty()) {
    message(reported ? "this stop is never hit" : "not reported: " + why_untold);
  }
  return Exit::kOk;
}

Result<Exit> list_hits_of_run(const Arguments& arguments, session::Session& session,
                              const std::string& stop) {
  RAFT_TRY_ASSIGN(const step::NamedStop named, stop_to_list(stop));
  if (named.stops.kinds[step::kViolationStop] && session.seek(session::AtEnd{}))
    (void)session.check_linearizability();
  const step::HitFinder finder = searched_run(session, named.predicates);
  if (finder.failed()) return fail(Exit::kReplay, "the run cannot be played again");
  return list_hits(arguments, finder, named.stops,
                   "only your own core or a trace is compared with Raft's rules");
}

// --- One tick

Exit fail_to_account(const Error& error) {
  return fail(error.code == Code::kNotFound ? Exit::kUsage : Exit::kReplay, error);
}

Exit show_tick(const Arguments& arguments, const Result<step::TickAccount>& tick,
               const step::HitFinder& finder) {
  if (!tick) return fail_to_account(tick.error());
  (arguments.has("--json") ? print_tick_json : print_tick_text)(*tick, finder);
  return Exit::kOk;
}

// --- One event

// `finder` has searched the whole run, or is null if the run has no differences to find.
Result<Exit> show_account(const Arguments& arguments, Result<step::Account> account,
                          const std::vector<check::Violation>& violations,
                          const step::HitFinder* finder, const explain::Trace* trace,
                          Sourced source) {
  if (!account) return fail_to_account(account.error());
  Explained explained{*std::move(account)};
  const std::uint64_t event = explained.account.at.events;
  std::copy_if(violations.begin(), violations.end(), std::back_inserter(explained.violations),
               [event](const check::Violation& one) { return one.event == event; });
  if (finder != nullptr && finder->is_reported(step::kDifferenceStop)) {
    const std::vector<check::Difference>& all = finder->differences();
    std::copy_if(all.begin(), all.end(), std::back_inserter(explained.differences.emplace()),
                 [event](const check::Difference& one) { return one.at.events == event; });
  }
  explained.source = std::move(source);
  if (trace != nullptr) explained.line = &trace->line(trace->position());
  (arguments.has("--json") ? print_account_json : print_account_text)(explained);
  return Exit::kOk;
}

Result<Exit> explain_trace(const Arguments& arguments, const std::string& file,
                           const session::Target& target) {
  std::optional<step::NamedStop> named;
  if (const auto stop = arguments.value("--hits")) {
    RAFT_TRY_ASSIGN(named, stop_to_list(*stop));
    if (!named->predicates.empty())
      return usage_error(
          "a predicate needs a recording or a scenario; for a trace, --hits takes a stop from "
          "explain --help");
  }
  RAFT_TRY_ASSIGN(const auto opened, or_file_error(explain::open_trace(file)));
  explain::Trace& trace = *opened;
  const words::ServerNumbers numbers(trace.first_server());
  if (const Status there = trace.go_to(target); !there) return usage_error(there.error().message);
  if (lists_decisions(arguments))
    return list_decisions(arguments, trace.decisions(), trace.position(), false);
  step::HitFinder finder;
  finder.follow(trace, [] { return true; });
  if (named) {
    return list_hits(
        arguments, finder, named->stops,
        "no line of this trace shows such events; docs/trace-your-own.md says what to print");
  }
  if (arguments.has("--tick")) return show_tick(arguments, trace.latest_tick({}), finder);
  RAFT_TRY_ASSIGN(Sourced source, source_asked_for(arguments, trace));
  return show_account(arguments, trace.latest_account(), trace.report().violations, &finder, &trace,
                      std::move(source));
}

Result<Exit> explain_run(const Arguments& arguments, session::Session& session) {
  if (lists_decisions(arguments)) {
    const sim::ClusterView& view = session.view();
    return list_decisions(arguments, session.decisions(), view.position.events, true);
  }
  if (const auto stop = arguments.value("--hits"))
    return list_hits_of_run(arguments, session, *stop);
  if (arguments.has("--tick")) {
    (void)session.check_linearizability();
    step::Rerun rerun;
    return show_tick(arguments, step::latest_tick(session, rerun), searched_run(session, {}));
  }
  Result<step::Account> account = step::Accountant().latest(session);
  // Only an answer to a client can break linearizability.
  if (account && account->input.to.client != 0) (void)session.check_linearizability();
  std::optional<step::HitFinder> finder;
  if (account && session.cluster().config().program) finder = searched_run(session, {});
  const step::Blame blame =
      finder ? step::blame_of_latest(session, finder->differences()) : step::Blame::kNone;
  RAFT_TRY_ASSIGN(Sourced source,
                  account ? source_asked_for(arguments, session, *account, blame) : Sourced());
  return show_account(arguments, std::move(account), session.violations(),
                      finder ? &*finder : nullptr, nullptr, std::move(source));
}

// Without a position, it explains the event that the lesson's block `raft step` names.
Result<Exit> explain_lesson(const Arguments& arguments, const std::string& file,
                            const session::Target& target) {
  if (arguments.has("--core")) return usage_error("--core needs a recording or a scenario");
  const lesson::Loaded loaded = lesson::load_lesson(file);
  if (loaded.error) return fail(Exit::kFile, *loaded.error);
  if (!loaded.parsed.lesson) return fail(Exit::kUsage, loaded.parsed.errors.front());
  const lesson::Lesson& lesson = *loaded.parsed.lesson;
  if (lesson.way_in && !arguments.has("--at") && !arguments.has("--hits") &&
      !lists_decisions(arguments)) {
    Result<presenting::Inside> inside = presenting::look_inside(lesson);
    return inside ? explain_run(arguments, inside->session) : fail(Exit::kUsage, inside.error());
  }
  Result<session::Session> run = lesson::play_own_run(lesson);
  const Status there = run ? run->seek(target) : Status(run.error());
  return there ? explain_run(arguments, *run) : fail(Exit::kUsage, there.error());
}

}  // namespace

Result<Exit> explain_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  for (const std::string other : {"--hits", "--source"}) {
    if (arguments.has("--tick") && arguments.has(other))
      return usage_error("--tick does not go with " + other + "; leave one of them out");
  }
  for (const std::string other : {"--tick", "--hits", "--source"}) {
    if (lists_decisions(arguments) && arguments.has(other))
      return usage_error("a list of decisions does not go with " + other +
                         "; leave one of them out");
  }
  if (files::ending_of(file) == ".jsonl") return explain_trace(arguments, file, target);
  if (files::names_lesson(file)) return explain_lesson(arguments, file, target);
  // A number or a name means a built-in lesson, unless a file is called so.
  if (const Result<std::string> named = lesson::find_lesson(file, lesson::lessons_folder());
      named && *named != file)
    return explain_lesson(arguments, *named, target);
  Opened opened = open_run(file, target, arguments.value("--core").value_or(""));
  if (!opened.session) return opened.exit;
  return explain_run(arguments, *opened.session);
}

}  // namespace cli
