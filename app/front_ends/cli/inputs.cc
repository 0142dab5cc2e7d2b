#include "app/front_ends/cli/inputs.h"

#include <algorithm>
#include <optional>

#include "app/checking/file_kinds/wrong_file.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/written_files.h"

namespace cli {
namespace {

using file_kinds::FileKind;

constexpr std::size_t kEveryArgument = SIZE_MAX;

struct Takes {
  std::string_view command;
  std::vector<FileKind> kinds;
  FileKind otherwise = FileKind::kUnknown;  // see file_kinds::FileTaker
  std::size_t files = 1;                    // how many of the first arguments are files
  std::string_view with{};                  // the row applies only if this option is given
};

// The first row that applies counts. A row without `files` is about the value of its option.
std::vector<Takes> table_of_inputs() {
  using enum FileKind;
  const file_kinds::FileTaker window = file_kinds::window_as_taker();
  return {
      {"", window.kinds, window.otherwise},
      {"run", {kRecording}, kUnknown, 0, "--onto"},
      {"run", {kScenario}, kScenario},
      {"replay", {kRecording}},
      {"explain", {kRecording, kScenario, kTrace, kLesson}, kScenario},
      {"why", {kRecording, kScenario, kTrace}, kScenario},
      {"story", {kRecording, kScenario}, kScenario},
      {"logs", {kDrawnLogs}},
      {"exercises", {kDrawnLogs}},
      {"branches", {kRecording}},
      {"diff", {kRecording}, kUnknown, 2},
      {"link", {kRecording, kScenario}, kScenario},
      {"core calls", {kRecording, kScenario}, kScenario},
      {"shot", {kRecording, kScenario, kTrace, kLesson, kPuzzle, kInteraction, kFolder}, kScenario},
      {"export", {kLesson}, kUnknown, 1, "--article"},
      {"export", {kRecording, kScenario, kLesson, kPlaylist}, kRecording},
      {"lesson play", {kLesson, kPuzzle}},
      {"lesson check", {kLesson, kPuzzle, kPlaylist, kFolder}, kLesson, kEveryArgument},
      {"lesson report", {kHandIn, kLesson, kFolder}, kHandIn, kEveryArgument},
      {"room", {kPlaylist}},
      {"view", {kRules}, kUnknown, 0, "--rules"},
      {"view", {kPrintedLog}, kUnknown, kEveryArgument, "--rules"},
      {"view", {kTrace}, kUnknown, kEveryArgument},
      {"check", {kHistory}},
      {"shrink", {kRecording}},
      {"explore", {kRecording, kScenario}, kScenario, 0, "--from"},
      {"disk extract", {kRecording}},
      {"disk show", {kRecording, kScenario}, kScenario},
      {"disk check", {kDatabase}},
      {"disk boot", {kFolder}},
      {"interact", {kInteraction}},
  };
}

struct Input {
  std::string path;
  file_kinds::FileTaker taker;
  std::optional<file_kinds::WrongFile> wrong{};  // looked at when a message first names the file
  bool told = false;
};

std::vector<Input> inputs_of(const CommandSpec& command, const Arguments& arguments) {
  std::vector<Input> inputs;
  for (const Takes& row : table_of_inputs()) {
    if (row.command != command.name || (!row.with.empty() && !arguments.has(row.with))) continue;
    const std::string name =
        full_name(command) + (row.with.empty() ? "" : " ") + std::string(row.with);
    if (row.files == 0) {
      inputs.push_back({arguments.value(row.with).value_or(""),
                        {"the option " + std::string(row.with), row.kinds, row.otherwise}});
      continue;
    }
    const std::vector<std::string>& rest = arguments.rest();
    for (std::size_t i = 0; i < std::min(row.files, rest.size()); ++i)
      inputs.push_back({rest[i], {name, row.kinds, row.otherwise}});
    break;
  }
  return inputs;
}

// Returns the input that the message is about, if that file may be of the wrong kind.
Input* suspect_in(std::string_view text, std::vector<Input>& inputs) {
  for (Input& input : inputs) {
    const std::string_view after = text.substr(std::min(input.path.size(), text.size()));
    if (!text.starts_with(input.path) || !(after.starts_with(':') || after.starts_with(' ')))
      continue;
    if (!input.wrong) input.wrong = file_kinds::wrong_file(input.path, input.taker);
    if (!input.wrong->instead.empty() || !input.wrong->addition.empty()) return &input;
  }
  return nullptr;
}

}  // namespace

Exit run_on_inputs(const CommandSpec& command, const Arguments& arguments) {
  std::vector<Input> inputs = inputs_of(command, arguments);
  // Only the exit code shows whether a message meant that the file could not be read. Later
  // messages wait too, so that they keep their order.
  std::vector<std::pair<Input*, std::string>> held;
  Exit exit = Exit::kOk;
  {
    const HeldMessages holding([&](std::string_view text) {
      Input* input = suspect_in(text, inputs);
      if (input != nullptr || !held.empty()) held.emplace_back(input, text);
      return !held.empty();
    });
    const Status writable = check_outputs(command, arguments);
    const Result<Exit> result = writable ? command.handler(arguments) : writable.error();
    if (result) {
      exit = *result;
    } else {
      exit = fail(result.error().code == Code::kIo ? Exit::kFile : Exit::kUsage, result.error());
    }
  }
  const bool unread = exit == Exit::kUsage || exit == Exit::kFile || exit == Exit::kReplay;
  for (const auto& [input, text] : held) {
    if (input == nullptr || !unread) {
      message(text);
      continue;
    }
    const file_kinds::WrongFile& wrong = *input->wrong;
    const bool first = !std::exchange(input->told, true);
    if (wrong.instead.empty()) {
      message(first ? text + "; " + wrong.addition : text);
    } else if (first) {
      message(wrong.instead);
    }
  }
  return exit;
}

}  // namespace cli
