#include "app/front_ends/cli/why_output.h"

#include <optional>

#include "app/front_ends/cli/output.h"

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

}  // namespace

json::Object why_answer_json(const std::string& question, const std::string& text,
                             const why::Answer& answer, const why::WayOn& way) {
  return json::Object{{"question", question},
                      {"answer", text},
                      {"holds", answer.holds},
                      {"conditions", json::list_of(answer.conditions, condition_json)},
                      {"nodes", json::list_of(answer.nodes, node_line_json)},
                      {"events", json::list_of(answer.events, cause_json)},
                      {"can_happen", way.can_happen},
                      {"how", json::text_or_null(way.text.english())},
                      {"difference", why_difference_json(answer.difference)},
                      {"reported", answer.reported}};
}

void print_causes(const std::string& title, const std::vector<why::Cause>& causes) {
  if (!causes.empty()) print_line("\n" + title);
  for (const why::Cause& cause : causes) {
    print_one_line("  event:" + std::to_string(cause.at.events) + "  tick " +
                   sim::screen_text(cause.at.at) + "  " + cause.text.english());
  }
}

}  // namespace cli
