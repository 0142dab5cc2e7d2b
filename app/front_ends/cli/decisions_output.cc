#include "app/front_ends/cli/decisions_output.h"

#include <string>
#include <vector>

#include "app/front_ends/cli/output.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/decisions/words.h"
#include "app/support/characters/json_writer.h"

namespace cli {
namespace {

json::Value number_or_null(std::uint64_t number) {
  return number != 0 ? json::Value(number) : json::Value(nullptr);
}

json::Object decision_json(const decisions::Merged& merged) {
  const decisions::Decision& first = merged.first;
  json::List nodes;
  if (first.who.node != raft::kNoNode) nodes.add(first.who.node.value);
  for (const sim::Endpoint& other : merged.others) {
    if (other.node != raft::kNoNode) nodes.add(other.node.value);
  }
  return {{"event", first.id.event},
          {"tick", json::thousandths(first.at.millis)},
          {"node", number_or_null(first.who.node.value)},
          {"nodes", nodes},
          {"client", number_or_null(first.who.client)},
          {"request", number_or_null(first.request)},
          {"rule", decisions::rule_name(first.rule)},
          {"rank", decisions::rank_name(first.rank())},
          {"count", merged.count},
          {"text", merged.clause().english()},
          {"values", json::text_or_null(decisions::values_of(first).english())}};
}

void print_decision(const decisions::Merged& merged) {
  print_one_line("event:" + std::to_string(merged.first.id.event) + "  tick " +
                 sim::screen_text(merged.first.at) + "  " + merged.clause().english() + "  [" +
                 decisions::rule_name(merged.first.rule) + "]");
}

}  // namespace

bool lists_decisions(const Arguments& arguments) {
  return arguments.has("--decisions") || arguments.has("--follow");
}

Result<Exit> list_decisions(const Arguments& arguments, decisions::Reader reader, std::uint64_t end,
                            bool has_requests) {
  reader.end_at(end);
  json::List all;
  const auto show = [&](const decisions::Merged& merged) {
    arguments.has("--json") ? (void)all.add(decision_json(merged)) : print_decision(merged);
  };
  if (const auto what = arguments.value("--follow")) {
    RAFT_TRY_ASSIGN(const decisions::Thread thread,
                    or_usage_error(decisions::parse_thread(*what), "--follow: "));
    if (!has_requests && thread.kind == decisions::Thread::Kind::kRequest)
      return usage_error("--follow: a trace does not report requests; follow an entry instead");
    RAFT_TRY_ASSIGN(const std::vector<decisions::Merged> steps,
                    or_usage_error(decisions::follow(reader, thread), "--follow: "));
    for (const decisions::Merged& step : steps) show(step);
  } else {
    decisions::list_all(reader, show);
  }
  if (arguments.has("--json")) print_line(json::Object{{"decisions", all}}.text());
  return Exit::kOk;
}

}  // namespace cli
