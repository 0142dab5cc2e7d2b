#include "app/addons/own_raft/readers/jepsen_history.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/addons/own_raft/readers/edn.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

using Kind = JsonValue::Kind;

constexpr std::string_view kPrinter = "jepsen.util";

Error bad_op(const std::string& why) { return {Code::kCorruption, why}; }

std::optional<HistoryOp> op_of(std::string_view f) {
  if (f == ":read" || f == ":get" || f == ":r") return HistoryOp::kGet;
  if (f == ":write" || f == ":put" || f == ":w") return HistoryOp::kPut;
  if (f == ":cas") return HistoryOp::kCas;
  if (f == ":append") return HistoryOp::kAppend;
  if (f == ":delete") return HistoryOp::kDelete;
  return std::nullopt;
}

std::string text_of(const JsonValue& value) {
  if (!value.is(Kind::kList) && !value.is(Kind::kObject)) {
    return value.is(Kind::kTrue) ? "true" : value.is(Kind::kFalse) ? "false" : value.text;
  }
  std::string out = "[";
  for (const JsonValue& item : value.items) out += (out.size() > 1 ? " " : "") + text_of(item);
  return out + "]";
}

std::optional<std::string> text_or_nil(const JsonValue& value) {
  if (value.is(Kind::kNull) || value.is(Kind::kAbsent)) return std::nullopt;
  return text_of(value);
}

struct Event {
  std::string process, type, f;
  // Null if the key is inside the value, or if there is only one register.
  const JsonValue* key = nullptr;
  const JsonValue* value = nullptr;
  bool printed = false;
};

class JepsenReader {
 public:
  // `line` is the event's line number, which serves as its time.
  Status take(const Event& event, std::uint64_t line) {
    now_ = std::max(now_ + 1, line);
    if (event.type == ":invoke") return call(event);
    if (event.type != ":ok" && event.type != ":fail" && event.type != ":info") {
      return bad_op("':type' must be :invoke, :ok, :fail or :info, found " +
                    std::string(characters::beginning(event.type, 40)));
    }
    const auto open = open_.find(event.process);
    if (open == open_.end()) {
      if (event.type == ":info") return ok();  // a message that belongs to no operation
      return bad_op("process " + event.process + " has an answer without a call");
    }
    Operation& operation = history_.operations[open->second];
    open_.erase(open);
    return answer(event, operation);
  }

  History finish() {
    if (keys_) history_.absent = "";
    return std::move(history_);
  }

 private:
  // With jepsen.independent, the value is a pair that begins with the key.
  static bool has_key(HistoryOp op, const JsonValue& value) {
    if (!value.is(Kind::kList) || value.items.size() != 2) return false;
    return op != HistoryOp::kCas || value.items[1].is(Kind::kList);
  }

  Status call(const Event& event) {
    const auto op = op_of(event.f);
    if (!op) {
      return bad_op(
          "':f " + event.f +
          "' is not one of :read, :write, :cas, :get, :put, :append, :delete; other kinds of "
          "data are not checked");
    }
    Operation operation;
    operation.op = *op;
    // If a process calls again, it has given up its previous call, which may still take effect.
    open_[event.process] = history_.operations.size();
    const auto process = scaled_number(event.process, 0, true);
    if (!process)
      return bad_op("a process must be a whole number of 0 or more, found " + event.process);
    operation.client = *process;
    operation.call = now_;
    const JsonValue* value = event.value;
    if (event.key != nullptr) {
      keys_ = true;
      operation.key = text_of(*event.key);
    } else if (has_key(*op, *value)) {
      operation.key = text_of(value->items[0]);
      value = &value->items[1];
    }
    if (*op == HistoryOp::kCas) {
      if (!value->is(Kind::kList) || value->items.size() != 2) {
        return bad_op("the ':value' of a :cas must be [old new]");
      }
      operation.expect = text_or_nil(value->items[0]);
      operation.value = text_of(value->items[1]);
    } else if (*op == HistoryOp::kPut || *op == HistoryOp::kAppend) {
      operation.value = text_of(*value);
    }
    history_.operations.push_back(std::move(operation));
    return ok();
  }

  Status answer(const Event& event, Operation& operation) {
    if (op_of(event.f) != operation.op) {
      return bad_op("process " + event.process + " is answered :f " + event.f +
                    ", which it did not ask");
    }
    if (event.type == ":info") return ok();
    operation.effect = event.type == ":ok" ? Effect::kDone : Effect::kNever;
    operation.returned = now_;
    if (operation.op == HistoryOp::kCas) {
      // In a printed log, a :fail with [old new] means that the comparison failed. In the other
      // formats, :fail means that the cas was never executed.
      const bool refused = event.printed && event.value->is(Kind::kList);
      if (event.type == ":ok" || refused) {
        operation.effect = Effect::kDone;
        operation.has_output = true;
        operation.truth = event.type == ":ok";
      }
    }
    if (event.type != ":ok") return ok();
    const JsonValue* value = event.value;
    if (event.key == nullptr && has_key(operation.op, *value)) value = &value->items[1];
    if (operation.op == HistoryOp::kGet) {
      operation.has_output = true;
      operation.output = text_or_nil(*value);
    }
    // As in Knossos, a write has the value with which it completes. A store may add a version.
    if (operation.op == HistoryOp::kPut && text_or_nil(*value)) operation.value = text_of(*value);
    return ok();
  }

  History history_;
  std::map<std::string, std::uint64_t> open_;  // process -> the position of its open operation
  std::uint64_t now_ = 0;
  bool keys_ = false;
};

Status take_map(const JsonValue& map, std::uint64_t line, JepsenReader& reader) {
  if (!map.is(Kind::kObject)) return bad_op("is not a map with :process, :type and :f");
  const JsonValue& process = map[":process"];
  if (process.is(Kind::kText)) return ok();  // :nemesis injects faults and is not a client
  if (!process.is(Kind::kNumber)) return bad_op("':process' must be a number");
  const JsonValue& key = map[":key"];
  const JsonValue& value = map[":value"];
  return reader.take({process.text, characters::in_small_letters(map[":type"].text),
                      characters::in_small_letters(map[":f"].text),
                      key.is(Kind::kAbsent) ? nullptr : &key, &value, false},
                     line);
}

enum class LineForm : std::uint8_t { kOther, kEdn, kPrinted, kColumns };

// Skips leading brackets and comments. Our own comments begin with "# ".
std::string_view first_words(std::string_view file) {
  while (!file.empty()) {
    file.remove_prefix(std::min(file.find_first_not_of(" \t\r\n,[("), file.size()));
    if (!file.starts_with(';') && !file.starts_with("# ")) break;
    file.remove_prefix(std::min(file.find('\n'), file.size()));
  }
  return file;
}

// EDN begins with a tag, or with a map whose first key is a keyword. JSON has neither.
bool is_edn(std::string_view file) {
  if (file.substr(0, 4) == "#jep" || file.substr(0, 4) == "#kno") return true;
  if (file.empty() || file[0] != '{') return false;
  const auto name = file.find_first_not_of(" \t\r\n,", 1);
  return name != std::string_view::npos && file[name] == ':';
}

LineForm form_of(std::string_view file) {
  const std::string_view words = first_words(file);
  if (is_edn(words)) return LineForm::kEdn;
  const bool json = words.starts_with('{') || words.starts_with('#');
  if (json) return LineForm::kOther;
  const std::string beginning = characters::in_small_letters(file.substr(0, 65536));
  if (beginning.find(kPrinter) != std::string::npos) return LineForm::kPrinted;
  return beginning.find(":invoke") != std::string::npos ? LineForm::kColumns : LineForm::kOther;
}

Error at_line(std::uint64_t line, const Error& error) {
  return {error.code, "line " + std::to_string(line) + ": " + error.message};
}

// Removes everything before the process number from a line of Jepsen's printed log. Returns an
// empty text if the line is not an event.
std::string_view event_in_log(std::string_view line) {
  const auto place = line.find(kPrinter);
  if (place == std::string_view::npos) return {};
  line.remove_prefix(place + kPrinter.size());
  while (!line.empty()) {
    const std::string_view next = characters::bytes_at(line, 0);
    // Text copied from a web page may have non-ASCII blanks and dashes.
    if (characters::as_meant(next).find_first_not_of(" \t:-") != std::string::npos) break;
    line.remove_prefix(next.size());
  }
  return line.empty() || line[0] < '0' || line[0] > '9' ? std::string_view() : line;
}

// Reads the printed log or history.txt. Their columns are process, type, function, value and
// sometimes an error. Events in history.txt are interpreted like those in history.edn.
Result<History> read_columns(std::string_view file, bool printed) {
  JepsenReader reader;
  RAFT_TRY(for_each_line(file, [&](std::uint64_t number, std::string_view line) -> Status {
    if (printed) line = event_in_log(line);
    const std::string_view first = first_words(line);
    if (first.empty() || first.starts_with(":nemesis")) return ok();
    EdnReader words(line);
    JsonValue found[4];
    for (JsonValue& value : found) {
      if (!words.more()) {
        if (printed) return ok();  // some other log message
        return bad_op("expected process, type, function and value, found '" +
                      std::string(characters::beginning(line, 40)) + "'");
      }
      RAFT_TRY_ASSIGN(value, words.value());
    }
    return reader.take({found[0].text, characters::in_small_letters(found[1].text),
                        characters::in_small_letters(found[2].text), nullptr, &found[3], printed},
                       number);
  }));
  return reader.finish();
}

Result<History> read_edn(std::string_view file) {
  JepsenReader reader;
  EdnReader edn(file);
  const bool list = edn.take('[') || edn.take('(');
  while (edn.more() && !(list && (edn.take(']') || edn.take(')')))) {
    const std::uint64_t line = edn.line();
    const auto map = edn.value();
    if (!map) return at_line(edn.line(), map.error());
    const Status taken = take_map(*map, line, reader);
    if (!taken) return at_line(line, taken.error());
  }
  return reader.finish();
}

}  // namespace

bool is_jepsen_history(std::string_view file) { return form_of(file) != LineForm::kOther; }

Result<History> read_jepsen_history(std::string_view file) {
  if (file.size() > kMaxFileBytes) {
    return Error{Code::kInvalidArgument,
                 "the file has more than " + std::to_string(kMaxFileBytes) + " bytes"};
  }
  const LineForm form = form_of(file);
  if (form == LineForm::kOther || form == LineForm::kEdn) return read_edn(file);
  return read_columns(file, form == LineForm::kPrinted);
}

}  // namespace check
