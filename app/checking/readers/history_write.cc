#include "app/checking/readers/history_write.h"

#include "app/simulation/checks/operations.h"
#include "app/support/characters/json_writer.h"

namespace check {

std::string write_history(const History& history) {
  std::string out;
  for (const Operation& operation : history.operations) {
    json::Object line{{"client", operation.client},
                      {"op", history_op_name(operation.op)},
                      {"key", operation.key}};
    if (operation.op == HistoryOp::kCas) line.add("expect", operation.expect);
    if (has_value(operation.op)) line.add("value", operation.value);
    line.add("call", operation.call);
    if (operation.effect == Effect::kUnknown) {
      line.add("ok", "unknown");
    } else {
      line.add("return", operation.returned).add("ok", operation.effect == Effect::kDone);
    }
    if (operation.has_output) {
      line.add("output", answers_with_bool(operation.op) ? json::Value(operation.truth)
                                                         : json::Value(operation.output));
    }
    if (operation.scan != 0) line.add("scan", operation.scan);
    out += line.text() + '\n';
  }
  return out;
}

}  // namespace check
