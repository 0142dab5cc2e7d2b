// raftarium why: answers a question about one moment of a run.
#include "app/explaining/why/run_file.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/own_program.h"
#include "app/support/characters/json_writer.h"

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

void print_answer_json(const why::Answer& answer, const why::WayOn& way) {
  print_line(json::Object{{"question", why::print(answer.question)},
                          {"answer", why::text_of(answer).english()},
                          {"holds", answer.holds},
                          {"conditions", json::list_of(answer.conditions, condition_json)},
                          {"nodes", json::list_of(answer.nodes, node_line_json)},
                          {"events", json::list_of(answer.events, cause_json)},
                          {"can_happen", way.can_happen},
                          {"how", json::text_or_null(way.text.english())}}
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
    print_one_line("  n" + std::to_string(line.node.value) + "  " +
                   why::sentence(line.text).english());
  }
  if (!answer.events.empty()) print_line("\nevents");
  for (const why::Cause& cause : answer.events) {
    print_one_line("  event:" + std::to_string(cause.at.events) + "  tick " +
                   sim::screen_text(cause.at.at) + "  " + cause.text.english());
  }
}

Status write_way_on(session::Session& session, const why::Answer& answer, const why::WayOn& way,
                    const std::string& path) {
  if (way.can_happen != true || session::program_of(session)) {
    message(path + " was not written, because there is no run to show");
    return ok();
  }
  RAFT_TRY_ASSIGN(const std::string text,
                  or_file_error(why::scenario_of(session, answer, way, images_folder_of(path))));
  return or_file_error(write_scenario(path, text, session.recording()));
}

}  // namespace

Result<Exit> why_command(const Arguments& arguments) {
  const std::vector<std::string>& rest = arguments.rest();
  const std::string& file = rest.front();
  // People may leave out the quotes around the question.
  const std::string asked = joined({rest.begin() + 1, rest.end()}, " ");
  RAFT_TRY_ASSIGN(const auto question,
                  or_usage_error(why::parse_question(asked), "the question, "));
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--out", "file"));
  if (!out.empty()) {
    if (same_file(out, file)) return usage_error("--out would overwrite " + file);
    RAFT_TRY(check_writable(out));
  }
  Opened opened = open_run(file, target, arguments.value("--core").value_or(""));
  if (!opened.session) return opened.exit;
  session::Session& session = *opened.session;
  RAFT_TRY_ASSIGN(const why::Answer answer, or_usage_error(why::answer(session, question)));
  StatusLine status;
  const why::WayOn way = why::find_way_on(session, answer, status.percent("searching for a run"));
  status.hide();
  if (arguments.has("--json")) {
    print_answer_json(answer, way);
  } else {
    print_answer(answer, way);
  }
  if (!out.empty()) RAFT_TRY(write_way_on(session, answer, way, out));
  return Exit::kOk;
}

}  // namespace cli
