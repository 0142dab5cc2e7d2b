// raftarium why: answers a question about one moment of a run or a trace.
#include <memory>
#include <utility>

#include "app/checking/experiment/known_faults.h"
#include "app/checking/experiment/same_course.h"
#include "app/checking/fuzz/healing.h"
#include "app/explaining/step/open_trace.h"
#include "app/explaining/why/needs.h"
#include "app/explaining/why/run_file.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/failed_run.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/cli/why_output.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/words/server_names.h"

namespace cli {
namespace {

json::Object asked_answer_json(const why::Answer& answer, const why::WayOn& way) {
  return why_answer_json(why::print(answer.question), why::text_of(answer).english(), answer, way);
}

void print_answer_json(const why::Answer& answer, const why::WayOn& way) {
  print_line(asked_answer_json(answer, way).text());
}

void print_answer(const why::Answer& answer, const why::WayOn& way) {
  print_one_line(why::text_of(answer).english());
  if (!way.text.empty()) print_one_line(way.text.english());
  if (const words::Phrase rules = why::principles_text(answer.chain); !rules.empty())
    print_one_line(rules.english());
  print_chain(answer.chain);
  if (!answer.conditions.empty()) print_line("\nconditions");
  for (const why::Condition& condition : answer.conditions)
    print_one_line((condition.holds ? "  yes  " : "  NO   ") + condition.text.english());
  if (!answer.nodes.empty()) print_line("\nnodes");
  for (const why::NodeLine& line : answer.nodes) {
    print_one_line("  " + words::short_name(line.node) + "  " + why::sentence(line.text).english());
  }
  print_causes("events", answer.events);
}

// `finding` is null if there was no search.
void print_needs_json(why::Answer answer, const experiment::Finding* finding) {
  const why::NeededCommands needs = finding ? why::needs_of(*finding) : why::NeededCommands{};
  if (finding != nullptr) answer.more.push_back(needs.summary);
  answer.more.insert(answer.more.end(), needs.remarks.begin(), needs.remarks.end());
  const auto line_of = [](const why::Cause& command) { return command.text.english(); };
  const bool known = !answer.holds || (finding != nullptr && finding->enough);
  json::Object object = asked_answer_json(answer, {});
  object.add("needs", known ? json::Value(json::list_of(needs.commands, line_of)) : nullptr);
  json::Value search = nullptr;
  if (finding != nullptr) {
    search = json::Object{{"complete", finding->state == experiment::SearchState::kComplete},
                          {"replays", finding->replays},
                          {"other_seeds", finding->seeds},
                          {"other_seeds_violated", finding->seeds_with_outcome}};
  }
  object.add("search", search);
  print_line(object.text());
}

void print_needs(const Arguments& arguments, const why::Answer& answer,
                 const experiment::Finding* finding) {
  if (arguments.has("--json")) return print_needs_json(answer, finding);
  print_one_line(why::text_of(answer).english());
  if (finding != nullptr) {
    const why::NeededCommands needs = why::needs_of(*finding);
    print_one_line(why::sentence(needs.summary).english());
    for (const words::Phrase& remark : needs.remarks)
      print_one_line(why::sentence(remark).english());
    print_causes("commands", needs.commands);
  }
  print_causes("events", answer.events);
}

void say_nothing_written(const std::string& path) {
  message(path + " was not written, because there is no run to show");
}

Status write_way_on(session::Session& session, const why::Answer& answer, const why::WayOn& way,
                    const std::string& path) {
  if (way.can_happen != true) {
    say_nothing_written(path);
    return ok();
  }
  return write_scenario(path, session.recording().disk_images, [&](const std::string& folder) {
    return why::scenario_of(session, answer, way, folder);
  });
}

// Ctrl+C ends the search, but not the program.
void search_until_interrupted(experiment::Search& search, Interrupt& interrupt) {
  const experiment::Finding& finding = search.finding();
  StatusLine status;
  std::uint64_t shown = 0;
  search.go_on([&] {
    if (finding.enough && std::exchange(shown, finding.replays) != finding.replays) {
      status.show("searching " + std::to_string(finding.permille / 10) +
                  " %: the shortest run has " + std::to_string(finding.enough->size()) + " of " +
                  counted(finding.commands, "command") + "; Ctrl+C stops");
    }
    return !interrupt.came();
  });
  search.stop();
  interrupt.forget();
}

std::optional<raft::MistakeSet> test_mistakes(const session::Session& session) {
  const auto search =
      experiment::search_for_acting_mistakes(session.recording(), session.position());
  if (search == nullptr) return std::nullopt;
  StatusLine status;
  const auto progress = status.percent("testing the mistakes");
  search->go_on([&] { return progress(search->finding().permille); });
  return experiment::acting_mistakes(search->finding());
}

Result<Exit> ask_about_violation(const Arguments& arguments, session::Session& session,
                                 const std::string& out) {
  session.check_linearizability();
  RAFT_TRY_ASSIGN(const why::Answer answer, why::answer(session, {why::Asks::kViolated}));
  Interrupt interrupt;
  std::unique_ptr<experiment::Search> search;
  if (const check::Violation* violation = why::violation_in_question(session)) {
    search = why::search_for_needs(session, *violation,
                                   {.patience = [&interrupt] { return !interrupt.came(); }});
    search_until_interrupted(*search, interrupt);
  }
  print_needs(arguments, answer, search ? &search->finding() : nullptr);
  using enum experiment::RulesFrom;
  const bool recorded = arguments.rest().front().ends_with(".raftrec");
  remark(experiment::known_faults_remark(session, recorded ? kRecording : kScenario));
  if (search && search->finding().state == experiment::SearchState::kNoProgram)
    message("give the command of your core with --core");
  if (const auto missing = search ? std::nullopt : fuzz::failed_healing(session))
    message("this run of a campaign failed in another way (" + *missing +
            "); try raftarium shrink");
  if (out.empty()) return Exit::kOk;
  session::Session* shortest = search ? search->shortest_run() : nullptr;
  if (shortest == nullptr) {
    say_nothing_written(out);
    return Exit::kOk;
  }
  const auto text = [&](const std::string& folder) { return why::scenario_of(*shortest, folder); };
  RAFT_TRY(write_scenario(out, shortest->recording().disk_images, text));
  return Exit::kOk;
}

Result<why::Question> question_in(const Arguments& arguments, raft::NodeId leader) {
  // People may leave out the quotes around the question.
  const std::vector<std::string>& rest = arguments.rest();
  return or_usage_error(
      why::parse_typed_question(joined({rest.begin() + 1, rest.end()}, " "), leader),
      "the question, ");
}

Result<Exit> ask_trace(const Arguments& arguments, const std::string& file,
                       const session::Target& target, const std::string& out) {
  if (arguments.has("--core")) return usage_error("--core needs a recording or a scenario");
  RAFT_TRY_ASSIGN(const auto opened, or_file_error(explain::open_trace(file)));
  explain::Trace& trace = *opened;
  const words::ServerNumbers numbers(trace.first_server());
  RAFT_TRY(or_usage_error(trace.go_to(target)));
  RAFT_TRY_ASSIGN(const why::Question question, question_in(arguments, trace.view().leader));
  RAFT_TRY_ASSIGN(const why::Answer answer, or_usage_error(trace.answer(question)));
  if (question.asks == why::Asks::kViolated) {
    print_needs(arguments, answer, nullptr);
  } else {
    (arguments.has("--json") ? print_answer_json : print_answer)(answer,
                                                                 why::way_on_in_trace(answer));
  }
  if (!out.empty()) say_nothing_written(out);
  return Exit::kOk;
}

}  // namespace

Result<Exit> why_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--out", "file"));
  if (why::asks_why_failed(joined({arguments.rest().begin() + 1, arguments.rest().end()}, " ")))
    return why_failed(arguments, out);
  if (arguments.has("--seed")) return usage_error("--seed goes with the question 'failed'");
  if (files::ending_of(file) == ".jsonl") return ask_trace(arguments, file, target, out);
  // A wrong question is refused before the run is played. Any node can stand for the leader here.
  RAFT_TRY(question_in(arguments, {1}));
  const std::string core = arguments.value("--core").value_or("");
  Opened opened = open_run(file, target, core);
  if (!opened.session) return opened.exit;
  session::Session& session = *opened.session;
  RAFT_TRY_ASSIGN(const why::Question question, question_in(arguments, session.view().leader));
  const auto& program = session::program_of(session);
  if (program && !program->may_run() && !core.empty())
    RAFT_TRY(or_usage_error(program->allow(core), "--core: "));
  if (question.asks == why::Asks::kViolated) return ask_about_violation(arguments, session, out);
  const auto acting = test_mistakes(session);
  RAFT_TRY_ASSIGN(const why::Answer answer, or_usage_error(why::answer(session, question, acting)));
  StatusLine status;
  const why::WayOn way = why::find_way_on(session, answer, status.percent("searching for a run"));
  status.hide();
  (arguments.has("--json") ? print_answer_json : print_answer)(answer, way);
  if (!out.empty()) RAFT_TRY(write_way_on(session, answer, way, out));
  return Exit::kOk;
}

}  // namespace cli
