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

json::Object chain_link_json(const why::Link& link) {
  return {{"event", link.at.events},
          {"tick", json::thousandths(link.at.at.millis)},
          {"node", link.node == raft::kNoNode ? nullptr : json::Value(link.node.value)},
          {"rule", link.rule},
          {"text", link.text.english()},
          {"values", json::text_or_null(link.values.english())},
          {"command", json::text_or_null(link.command)},
          {"decides", link.decides},
          {"question", why::print(link.question)}};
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
  return json::Object{
      {"question", question},
      {"answer", text},
      {"holds", answer.holds},
      {"conditions", json::list_of(answer.conditions, condition_json)},
      {"nodes", json::list_of(answer.nodes, node_line_json)},
      {"events", json::list_of(why::all_events(answer), cause_json)},
      {"chain", json::list_of(answer.chain.links, chain_link_json)},
      {"principles", json::text_or_null(why::principles_text(answer.chain).english())},
      {"can_happen", way.can_happen},
      {"how", json::text_or_null(way.text.english())},
      {"difference", why_difference_json(answer.difference)},
      {"reported", answer.reported}};
}

void print_chain(const why::Chain& chain) {
  if (!chain.links.empty()) print_line("\nchain");
  for (const why::Link& link : chain.links) {
    const std::string line = link.line != 0 ? "line " + std::to_string(link.line) + ": " : "";
    print_one_line("  " + why::print(link.question) + "  tick " + sim::screen_text(link.at.at) +
                   "  " + link.text.english() +
                   (link.command.empty() ? "" : "  [" + line + link.command + "]"));
    if (!link.values.empty()) print_one_line("      " + link.values.english());
  }
}

void print_causes(const std::string& title, const std::vector<why::Cause>& causes) {
  if (!causes.empty()) print_line("\n" + title);
  for (const why::Cause& cause : causes) {
    print_one_line("  event:" + std::to_string(cause.at.events) + "  tick " +
                   sim::screen_text(cause.at.at) + "  " + cause.text.english());
  }
}

}  // namespace cli
