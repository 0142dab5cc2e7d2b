// The table of commands and options. The parser, --help and the hints in errors all use it.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/session/run_scenario.h"

namespace cli {

class Arguments;
using session::Exit;
// A handler may return an error instead of printing it. The exit code is then kFile if the error's
// code is kIo, and kUsage otherwise. See or_file_error() and or_usage_error().
using Handler = Result<Exit> (*)(const Arguments&);

struct OptionSpec {
  std::string_view name;   // "--seed"
  std::string_view value;  // "S" in "--seed S"; empty if the option takes no value
  std::string_view help;
};

struct CommandSpec {
  std::string_view name;   // such as "run" or "disk check"; empty for the window
  std::string_view usage;  // what the help shows after the name, such as "FILE OUT.png"
  std::string_view summary;
  std::string_view example;
  std::span<const OptionSpec> options;
  std::size_t fewest = 0;  // limits on the number of arguments besides the options
  std::size_t most = 0;
  Handler handler = nullptr;   // null: its add-on is left out, and `summary` says so
  bool passes_on = false;      // all words after the first are for another program
  std::string_view details{};  // more lines for the command's help
};

// Returns the entry for the window, and then the commands in the order of the help.
std::span<const CommandSpec> commands();
// The add-ons define these. For one that is left out, the commands have no handler.
std::span<const CommandSpec> own_raft_commands();
std::span<const CommandSpec> room_commands();
const CommandSpec* find_command(std::string_view name);
const OptionSpec* find_option(const CommandSpec& command, std::string_view name);

// Returns the subcommands of `word`. For "disk" they include "check" and "boot".
std::vector<std::string> family(std::string_view word);
// Returns the name as the user types it: "raftarium disk check".
std::string full_name(const CommandSpec& command);

std::span<const std::pair<Exit, std::string_view>> exit_codes();

std::string general_help();
std::string family_help(std::string_view word);
std::string command_help(const CommandSpec& command);

Result<Exit> run_command(const Arguments& arguments);
Result<Exit> interact_command(const Arguments& arguments);
Result<Exit> branches_command(const Arguments& arguments);
Result<Exit> explain_command(const Arguments& arguments);
Result<Exit> why_command(const Arguments& arguments);
Result<Exit> story_command(const Arguments& arguments);
Result<Exit> logs_command(const Arguments& arguments);
Result<Exit> exercises_command(const Arguments& arguments);
Result<Exit> link_command(const Arguments& arguments);
Result<Exit> diff_command(const Arguments& arguments);
Result<Exit> recover_command(const Arguments& arguments);
Result<Exit> replay_command(const Arguments& arguments);
Result<Exit> shot_command(const Arguments& arguments);
// Reads --node, such as "n3". Errors: kInvalidArgument, also if the option is missing.
Result<raft::NodeId> disk_node_option(const Arguments& arguments);
Result<Exit> disk_show_command(const Arguments& arguments);
Result<Exit> disk_extract_command(const Arguments& arguments);
Result<Exit> disk_check_command(const Arguments& arguments);
Result<Exit> disk_boot_command(const Arguments& arguments);
Result<Exit> export_command(const Arguments& arguments);
Result<Exit> lesson_list_command(const Arguments& arguments);
Result<Exit> lesson_check_command(const Arguments& arguments);
Result<Exit> lesson_play_command(const Arguments& arguments);
Result<Exit> lesson_hand_in_command(const Arguments& arguments);
Result<Exit> lesson_report_command(const Arguments& arguments);
Result<Exit> fuzz_command(const Arguments& arguments);
Result<Exit> explore_command(const Arguments& arguments);
Result<Exit> shrink_command(const Arguments& arguments);
Result<Exit> menu_command(const Arguments& arguments);
// Reads a file that comes with the program, such as "lab/lab.go".
struct ExampleFile {
  std::string path, bytes;
};
Result<ExampleFile> read_example(const std::string& name);
Result<Exit> example_command(const Arguments& arguments);
Result<Exit> bench_command(const Arguments& arguments);
Result<Exit> window_command(const Arguments& arguments);
// Opens the window on a lesson. Without `language`, the window uses the one in its settings.
Exit lesson_window(const std::string& path, const std::optional<std::string>& language);
Exit view_window(const std::string& trace);

}  // namespace cli
