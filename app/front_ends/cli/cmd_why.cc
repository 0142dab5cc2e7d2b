// raftarium why: answers a question about one moment of a run or a trace.
#include "app/explaining/explain/trace_run.h"
#include "app/explaining/why/run_file.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/words/server_names.h"

namespace cli {
namespace {

json::Object cause_json(const why::Cause& cause) {
  return {{"event", cause.at.events},
          {"tick", json::thousandths(cause.at.at.millis)},
          {"text", cause.text.english()}};
}

json::Object node_line_json(const why::NodeLine& line) {
  return {{"node", line.node.value},
          {"state", why::standing_name(line.standing)},
          {"text", why::sentence(line.text).english()},
          {"event", line.cause ? json::Value(line.cause->at.events) : json::Value(nullptr)}};
}

json::Object condition_json(const why::Condition& condition) {
  return {{"text", condition.text.english()}, {"holds", condition.holds}};
}

json::Value why_difference_json(const std::optional<why::Difference>& difference) {
  if (!difference) return nullptr;
  return json::Object{{"name", difference->name},
                      {"node", difference->node.value},
                      {"event", difference->cause.at.events},
                      {"suspicion", difference->suspicion}};
}

void print_answer_json(const why::Answer& answer, const why::WayOn& way) {
  print_line(json::Object{{"question", why::print(answer.question)},
                          {"answer", why::text_of(answer).english()},
                          {"holds", answer.holds},
                          {"conditions", json::list_of(answer.conditions, condition_json)},
                          {"nodes", json::list_of(answer.nodes, node_line_json)},
                          {"events", json::list_of(answer.events, cause_json)},
                          {"can_happen", way.can_happen},
                          {"how", json::text_or_null(way.text.english())},
                          {"difference", why_difference_json(answer.difference)},
                          {"reported", answer.reported}}
                 .text());
}

void print_answer(const why::Answer& answer, const why::WayOn& way) {
  print_one_line(why::text_of(answer).english());
  if (!way.text.empty()) print_one_line(way.text.english());
  if (!answer.conditions.empty()) print_line("\nconditions");
  for (const why::Condition& condition : answer.conditions)
    print_one_line((condition.holds ? "  yes  " : "  NO   ") + condition.text.english());
  if (!answer.nodes.empty()) print_line("\nnodes");
  for (const why::NodeLine& line : answer.nodes) {
    print_one_line("  " + words::short_name(line.node) + "  " + why::sentence(line.text).english());
  }
  if (!answer.events.empty()) print_line("\nevents");
  for (const why::Cause& cause : answer.events) {
    print_one_line("  event:" + std::to_string(cause.at.events) + "  tick " +
                   sim::screen_text(cause.at.at) + "  " + cause.text.english());
  }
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
  RAFT_TRY_ASSIGN(const std::string text,
                  or_file_error(why::scenario_of(session, answer, way, images_folder_of(path))));
  return or_file_error(write_scenario(path, text, session.recording()));
}

Result<why::Question> question_in(const Arguments& arguments) {
  // People may leave out the quotes around the question.
  const std::vector<std::string>& rest = arguments.rest();
  return or_usage_error(why::parse_question(joined({rest.begin() + 1, rest.end()}, " ")),
                        "the question, ");
}

Result<Exit> ask_trace(const Arguments& arguments, const std::string& file,
                       const session::Target& target, const std::string& out) {
  if (arguments.has("--core")) return usage_error("--core needs a recording or a scenario");
  RAFT_TRY_ASSIGN(explain::TraceRun trace, or_file_error(explain::TraceRun::open(file)));
  const words::ServerNumbers numbers(trace.first_server());
  RAFT_TRY_ASSIGN(const why::Question question, question_in(arguments));
  RAFT_TRY(or_usage_error(trace.go_to(target)));
  RAFT_TRY_ASSIGN(const why::Answer answer, or_usage_error(why::answer(trace, question)));
  (arguments.has("--json") ? print_answer_json : print_answer)(answer,
                                                               why::way_on_in_trace(answer));
  if (!out.empty()) say_nothing_written(out);
  return Exit::kOk;
}

}  // namespace

Result<Exit> why_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--out", "file"));
  if (!out.empty()) {
    if (same_file(out, file)) return usage_error("--out would overwrite " + file);
    RAFT_TRY(check_writable(out));
  }
  if (files::ending_of(file) == ".jsonl") return ask_trace(arguments, file, target, out);
  RAFT_TRY_ASSIGN(const why::Question question, question_in(arguments));
  const std::string core = arguments.value("--core").value_or("");
  Opened opened = open_run(file, target, core);
  if (!opened.session) return opened.exit;
  session::Session& session = *opened.session;
  const auto& program = session::program_of(session);
  if (program && !program->may_run() && !core.empty())
    RAFT_TRY(or_usage_error(program->allow(core), "--core: "));
  RAFT_TRY_ASSIGN(const why::Answer answer, or_usage_error(why::answer(session, question)));
  StatusLine status;
  const why::WayOn way = why::find_way_on(session, answer, status.percent("searching for a run"));
  status.hide();
  (arguments.has("--json") ? print_answer_json : print_answer)(answer, way);
  if (!out.empty()) RAFT_TRY(write_way_on(session, answer, way, out));
  return Exit::kOk;
}

}  // namespace cli
