#include "app/addons/own_raft/readers/history_file.h"

#include <utility>

#include "app/addons/own_raft/readers/jepsen_history.h"
#include "app/checking/readers/json_lines.h"
#include "app/simulation/checks/operations.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;

std::optional<HistoryOp> history_op_of(std::string_view word) {
  for (std::uint8_t i = 0; i <= static_cast<std::uint8_t>(HistoryOp::kAppend); ++i) {
    if (history_op_name(static_cast<HistoryOp>(i)) == word) return static_cast<HistoryOp>(i);
  }
  return std::nullopt;
}

Result<std::optional<std::string>> bytes_or_null(const JsonValue& value, std::string_view what) {
  if (value.is(Kind::kNull)) return std::optional<std::string>();
  if (!value.is(Kind::kText)) {
    return Error{Code::kCorruption, "'" + std::string(what) + "' must be a text or null"};
  }
  RAFT_TRY_ASSIGN(std::string bytes, value.bytes(what));
  return std::optional<std::string>(std::move(bytes));
}

Result<Effect> read_effect(const JsonValue& ok) {
  if (ok.is(Kind::kTrue)) return Effect::kDone;
  if (ok.is(Kind::kFalse)) return Effect::kNever;
  if (ok.is(Kind::kText) && ok.text == "unknown") return Effect::kUnknown;
  return Error{Code::kCorruption, "'ok' must be true, false or \"unknown\""};
}

Status read_output(const JsonValue& output, Operation& operation) {
  const std::string op(history_op_name(operation.op));
  if (output.is(Kind::kAbsent) || operation.effect != Effect::kDone) {
    if (operation.op == HistoryOp::kGet && operation.effect == Effect::kDone) {
      return Error{Code::kCorruption, "a get that is ok needs an 'output', a text or null"};
    }
    return ok();
  }
  if (operation.op == HistoryOp::kPut) return ok();  // the output of a put is ignored
  operation.has_output = true;
  if (!answers_with_bool(operation.op)) {
    RAFT_TRY_ASSIGN(operation.output, bytes_or_null(output, "output"));
    return ok();
  }
  if (!output.is(Kind::kTrue) && !output.is(Kind::kFalse)) {
    return Error{Code::kCorruption, "the 'output' of a " + op + " must be true or false"};
  }
  operation.truth = output.is(Kind::kTrue);
  return ok();
}

Result<Operation> read_operation(const JsonValue& line) {
  Operation operation;
  RAFT_TRY_ASSIGN(operation.client, line["client"].number("client"));
  const auto op = history_op_of(meant_word(line["op"].text));
  if (!op) return Error{Code::kCorruption, "'op' must be get, put, delete, cas or append"};
  operation.op = *op;
  RAFT_TRY_ASSIGN(operation.key, line["key"].bytes("key"));
  if (has_value(operation.op)) {
    RAFT_TRY_ASSIGN(operation.value, line["value"].bytes("value"));
  }
  if (operation.op == HistoryOp::kCas) {
    RAFT_TRY_ASSIGN(operation.expect, bytes_or_null(line["expect"], "expect"));
  }
  RAFT_TRY_ASSIGN(operation.call, line["call"].number("call"));
  RAFT_TRY_ASSIGN(operation.effect, read_effect(line["ok"]));
  if (operation.effect != Effect::kUnknown) {
    RAFT_TRY_ASSIGN(operation.returned, line["return"].number("return"));
    if (operation.returned < operation.call) {
      return Error{Code::kCorruption, "'return' is before 'call'"};
    }
  }
  RAFT_TRY(read_output(line["output"], operation));
  if (!line["scan"].is(Kind::kAbsent)) {
    RAFT_TRY_ASSIGN(operation.scan, line["scan"].number("scan"));
  }
  return operation;
}

}  // namespace

Result<History> read_history(std::string_view file) {
  if (is_jepsen_history(file)) return read_jepsen_history(file);
  History history;
  RAFT_TRY(for_each_line(file, [&](std::uint64_t, std::string_view line) -> Status {
    RAFT_TRY_ASSIGN(const JsonValue object, parse_json_object(line));
    RAFT_TRY_ASSIGN(Operation operation, read_with_any_names(object, read_operation));
    history.operations.push_back(std::move(operation));
    return ok();
  }));
  return history;
}

}  // namespace check
