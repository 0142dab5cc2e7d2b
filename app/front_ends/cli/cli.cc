#include "app/front_ends/cli/cli.h"

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <iostream>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/generate.h"
#include "app/front_ends/cli/inputs.h"
#include "app/front_ends/cli/options.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/job_entry.h"
#include "app/simulation/session/link.h"
#include "app/support/os/system.h"

namespace cli {
namespace {

// A first word that is not a command may be a file to open.
bool looks_like_file(const std::string& word) {
  if (session::is_link(word)) return true;
  std::error_code ignored;
  return word.find('.') != std::string::npos ||
         word.find_first_of(os::kSeparators) != std::string::npos ||
         std::filesystem::exists(word, ignored);
}

Exit unknown_command(const std::string& word) {
  std::vector<std::string_view> names;
  for (const CommandSpec& command : commands().subspan(1)) names.push_back(command.name);
  return fail(Exit::kUsage, "there is no command '" + word + "'" + did_you_mean(word, names) +
                                " (see raftarium --help)");
}

Exit run_spec(const CommandSpec& command, const std::vector<std::string>& words) {
  if (command.handler == nullptr)
    return fail(Exit::kUsage, std::string(command.name) + ": " + std::string(command.summary));
  const auto arguments = Arguments::parse(command, words);
  if (!arguments) {
    return fail(Exit::kUsage,
                arguments.error().message + " (see " + full_name(command) + " --help)");
  }
  if (arguments->wants_help()) {
    std::cout << command_help(command);
    return Exit::kOk;
  }
  return run_on_inputs(command, *arguments);
}

Exit run_words(const std::vector<std::string>& words) {
  session::do_job_if_asked(words);
  const std::string first = words.empty() ? "" : words.front();
  if (first == "--help" || first == "-h" || first == "help") {
    std::cout << general_help();
    return Exit::kOk;
  }
  if (first == "--version") {
    print_line("raftarium " RAFTARIUM_VERSION ", model " + std::to_string(sim::kModelVersion) +
               ", recordings of format " + std::to_string(session::kFormatVersion));
    return Exit::kOk;
  }
  // Only the package build needs this option, so the help leaves it out.
  if (first == "--generate") {
    const auto text = generate(words.size() > 1 ? words[1] : "", RAFTARIUM_VERSION);
    if (!text) return fail(Exit::kUsage, text.error());
    std::cout << *text;
    return Exit::kOk;
  }
  if (const CommandSpec* command = find_command(first)) {
    return run_spec(*command, {words.begin() + 1, words.end()});
  }
  if (std::vector<std::string> members = family(first); !members.empty()) {
    const std::string second = words.size() > 1 ? words[1] : "";
    if (const CommandSpec* command = find_command(first + " " + second)) {
      return run_spec(*command, {words.begin() + 2, words.end()});
    }
    if (second == "--help" || second == "-h") {
      std::cout << family_help(first);
      return Exit::kOk;
    }
    const std::string found = second.empty() ? "nothing" : "'" + second + "'";
    std::string expected = members.back();
    members.pop_back();
    if (!members.empty()) expected = joined(members, ", ") + " or " + expected;
    return fail(Exit::kUsage, first + ": expected " + expected + ", found " + found +
                                  " (see raftarium " + first + " --help)");
  }
  const bool option = !first.empty() && first[0] == '-';
  if (!first.empty() && !option && !looks_like_file(first)) return unknown_command(first);
  return run_spec(commands().front(), words);
}

}  // namespace

int tell_no_memory() {
  std::fputs(
      "raftarium: there is not enough memory for that; let it have more, or try something "
      "smaller\n",
      stderr);
  return static_cast<int>(Exit::kFile);
}

int run(const std::vector<std::string>& arguments) {
  const Exit exit = run_words(arguments);
  std::cout.flush();
  if (!std::cout && exit == Exit::kOk) {
    return static_cast<int>(fail(Exit::kFile, "standard output cannot be written"));
  }
  return static_cast<int>(exit);
}

}  // namespace cli
