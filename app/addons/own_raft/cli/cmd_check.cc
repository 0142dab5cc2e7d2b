// raftarium check: is a history linearizable?
#include <algorithm>
#include "app/addons/own_raft/cli/commands.h"
#include "app/addons/own_raft/cli/printed_files.h"
#include "app/addons/own_raft/readers/history_file.h"
#include "app/addons/own_raft/readers/jepsen_history.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/checks/history.h"
#include "app/simulation/checks/linearizability.h"
#include "app/simulation/checks/operations.h"
#include "app/simulation/session/recording.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/text_file.h"

namespace cli {
namespace {

// Suggests --absent, because many stores return "" instead of null for an absent key.
std::string hint(const check::History& history, std::uint64_t operation) {
  const check::Operation& op = history.operations[operation];
  const bool empty = op.op == check::HistoryOp::kGet && op.output == "";
  if (!empty || history.absent) return "";
  return "; an absent key is null here: if this store answers \"\" for it, add --absent ''";
}

// Rejects a value that begins with a curly quote. A shell does not remove such quotes, so they
// would silently become part of the value.
Status check_quotes(std::string_view value) {
  if (value.empty()) return ok();
  const characters::Meant first = characters::meant_by(characters::character_at(value, 0).code);
  if (first.ascii != "\"" && first.ascii != "'") return ok();
  return usage_error("--absent begins with " + characters::named(first) + "; write --absent ''");
}

// Such a history is always linearizable, even if the store has never worked.
bool no_operation_succeeded(const check::History& history) {
  return std::none_of(history.operations.begin(), history.operations.end(),
                      [](const check::Operation& op) { return op.effect == check::Effect::kDone; });
}

}  // namespace

Result<Exit> check_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  const auto absent = arguments.value("--absent");
  RAFT_TRY(check_quotes(absent.value_or("")));
  RAFT_TRY_ASSIGN(const auto text,
                  or_file_error(files::read_text_file(file, session::kMaxFileBytes)));
  auto history = check::read_history(text);
  if (!history) {
    if (const std::string rules = ready_rules_hint(text); !rules.empty()) {
      return fail(Exit::kFile, file + " is no history, but " + rules);
    }
    return fail(Exit::kFile,
                file + ": " + history.error().message +
                    "; a history has one operation on each line, as docs/traces.md says");
  }
  if (history->operations.empty()) {
    return fail(Exit::kFile, file + ": nothing was checked: there is no operation in this history");
  }
  if (absent) history->absent = *absent;
  const check::LinearizabilityReport report = check::check_linearizability(*history);
  const bool linearizable = report.verdict == check::Verdict::kLinearizable;
  const bool unknown = report.verdict == check::Verdict::kUnknown;
  if (arguments.has("--json")) {
    const json::Object verdict{{"linearizable", unknown ? nullptr : json::Value(linearizable)},
                               {"key", linearizable ? nullptr : json::Value(report.key)}};
    print_line(verdict.text());
  } else if (linearizable) {
    print_line(std::to_string(history->operations.size()) + " operations are linearizable");
  }
  if (no_operation_succeeded(*history))
    message(file +
            ": no operation succeeded, so there was no answer to check; see whether the cluster "
            "had a leader, and whether the clients reached it");
  if (linearizable) return Exit::kOk;
  if (unknown) {
    message(file + ": it stays unknown whether it is linearizable: " + report.text.english());
    return arguments.has("--strict") ? Exit::kNotLinearizable : Exit::kOk;
  }
  // For a Jepsen history, the message says "process" instead of "client".
  const words::Phrase why = check::unexplained_text(history->operations[report.operation],
                                                    check::is_jepsen_history(text));
  message(file + ": " + why.english() + hint(*history, report.operation));
  return Exit::kNotLinearizable;
}

}  // namespace cli
