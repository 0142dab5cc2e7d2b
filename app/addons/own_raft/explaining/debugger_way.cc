// The command that plays a file of calls in the debugger of the core's language.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/simulation/own_core/process.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/descriptor.h"
#include "app/support/os/files.h"
#include "app/support/os/paths.h"

namespace step {
namespace {

using CommandWords = std::vector<std::string>;

bool on_windows() { return !own::backslash_escapes(); }

std::string for_shell(const std::string& word) { return shell_line({word}); }
std::string for_shell(const CommandWords& parts) { return shell_line(parts); }

// VS Code may have opened another folder than the current one.
std::string whole_path(const std::string& path) { return os::normal(os::absolute(path)); }

std::string program_name(const std::string& word) {
  return word.substr(word.find_last_of("/\\") + 1);
}

// Returns the beginning of a regular file, or "".
std::string bytes_of_program(const std::string& path) {
  constexpr std::uint64_t kMostBytes = 64 << 20;
  const auto facts = os::facts_of(path);
  if (!facts || facts->kind != os::FileFacts::Kind::kRegular) return {};
  const files::Descriptor file(os::open_file(path, os::Opening::kReadAtOnce));
  std::string bytes;
  if (!file || files::read_all(file.get(), bytes, kMostBytes) != 0) return {};
  return bytes;
}

bool has_bytes(const std::string& bytes, std::string_view part) {
  return bytes.find(part) != std::string::npos;
}

std::string launch_json(const char* type, const std::vector<json::Object::Member>& members,
                        const CommandWords& arguments) {
  std::string out = "{\n  \"version\": \"0.2.0\",\n  \"configurations\": [{\n";
  const auto add = [&out](std::string_view name, const json::Value& value) {
    out += "    \"" + std::string(name) + "\": " + value.text() + ",\n";
  };
  add("name", "Raftarium: this event");
  add("type", type);
  add("request", "launch");
  for (const json::Object::Member& member : members) add(member.name, member.value);
  add("cwd", json::verbatim(whole_path(".")));
  return out + "    \"args\": " + json::list_of(arguments, json::verbatim).text() + "\n  }]\n}\n";
}

words::Phrase hint_for_any_debugger() {
  return words::phrase(
      "Raftarium does not know the debugger for this command. Start your core in yours, with this "
      "file as its standard input, and stop at the call that has \"stop\":true.");
}

DebuggerWay way_without_debugger(const CommandWords& parts, const std::string& calls,
                                 words::Phrase hint = hint_for_any_debugger()) {
  // PowerShell has no `<`.
  return {.command = on_windows() ? "Get-Content " + for_shell(calls) + " | & " + for_shell(parts)
                                  : for_shell(parts) + " < " + for_shell(calls),
          .hint = std::move(hint)};
}

// Other launchers, such as docker and ssh, may run a script where the file of calls is missing.
bool starts_python(const std::string& name, bool has_script) {
  if (name.starts_with("python") || name.starts_with("pypy")) return true;
  return has_script && (name.ends_with(".py") || name == "py" || name == "py.exe" ||
                        name == "env" || name == "uv" || name == "poetry");
}

DebuggerWay way_with_pdb(CommandWords parts, std::size_t script, const std::string& calls) {
  DebuggerWay way{"pdb"};
  way.hint = words::phrase(
      "pdb stops in your code, at the start of this call. Type n for the next line, s to step into "
      "a function, and p self.term to print a value.");
  if (script < parts.size()) {
    const std::string text = bytes_of_program(parts[script]);
    if (has_bytes(text, "stdin") && !has_bytes(text, "--debug")) {
      return way_without_debugger(
          parts, calls,
          words::phrase(
              "{1} cannot play a file of calls yet. First copy the frame from the end of today's "
              "raft.py, with its imports and advance(); raftarium example raft.py writes that "
              "file.",
              program_name(parts[script])));
    }
    CommandWords arguments(parts.begin() + static_cast<std::ptrdiff_t>(script) + 1, parts.end());
    arguments.push_back(whole_path(calls));
    // The editor would start the script without the variables that env sets.
    if (program_name(parts.front()) != "env")
      way.vs_code = launch_json("debugpy", {{"program", json::verbatim(whole_path(parts[script]))}},
                                arguments);
  }
  parts.insert(parts.end(), {calls, "--debug"});
  way.command = for_shell(parts);
  return way;
}

// How a core in Go reads its calls and stops.
enum class GoFrame : std::uint8_t {
  kOwn,      // the user wrote it; we only know that it reads its standard input
  kAdapter,  // etcd.go or tinykv.go; it takes the file as an argument, and stops before the call
  kLab,      // from lab.go; it takes the file, too, and stops in the student's own line
};

// `bytes` is a program or its source. Our adapters ask Linux for this word.
GoFrame go_frame_in(const std::string& bytes) {
  return has_bytes(bytes, "TracerPid") ? GoFrame::kAdapter : GoFrame::kOwn;
}

struct GoCore {
  GoFrame frame = GoFrame::kOwn;
  const char* mode = "exec";  // or "debug", if Delve builds it
  CommandWords targets{};     // a program, a package, or source files
  std::string for_editor{};   // the same as one path; empty if no path means the same
  std::string build_flags{};
  CommandWords arguments{};
};

// Delve refuses any Go but the three that it was tested with, although it works with more.
constexpr const char* kAnyGoVersion = "--check-go-version=false";

std::string delve_launch_json(const GoCore& core, const std::string& calls) {
  if (core.for_editor.empty()) return {};
  std::vector<json::Object::Member> members{
      {"mode", core.mode},
      {"program", json::verbatim(whole_path(core.for_editor))},
      {"dlvFlags", json::list_of(CommandWords{kAnyGoVersion}, json::verbatim)}};
  if (!core.build_flags.empty())
    members.push_back({"buildFlags", json::verbatim(core.build_flags)});
  CommandWords arguments = core.arguments;
  if (core.frame == GoFrame::kOwn) {
    members.push_back({"stdinFrom", json::verbatim(whole_path(calls))});
  } else {
    arguments.insert(arguments.end(), {whole_path(calls), "--debug"});
  }
  return launch_json("go", members, arguments);
}

words::Phrase delve_hint(GoFrame frame) {
  if (frame == GoFrame::kOwn) {
    return words::phrase(
        "Let your core call runtime.Breakpoint() when a call has \"stop\":true. Delve stops there; "
        "type n for the next line.");
  }
  if (frame == GoFrame::kLab) {
    return words::phrase(
        "Delve stops at the first of your statements that runs in this call. Type n for the next "
        "line.");
  }
  return words::phrase(
      "Delve stops in your code, at the start of this call. Type n for the next line. To see all "
      "variables, build with -gcflags=all=\"-N -l\".");
}

DebuggerWay way_with_delve(const GoCore& core, const std::string& calls) {
  DebuggerWay way{"Delve", "", delve_launch_json(core, calls), delve_hint(core.frame)};
  CommandWords script{"continue"};
  if (core.frame == GoFrame::kAdapter) {
    // These commands lead from the adapter into the student's code.
    const std::string break_at_entries =
        R"(break /raft\.(newRaft|NewRawNode|.*[Rr]aft.\.(Step|tick.*))"
        R"(|.*\.(Advance|ApplyConfChange|CreateSnapshot))$/)";
    script.insert(script.end(), {break_at_entries, "continue", "clearall"});
  }
  const std::string script_file = calls + ".dlv";
  if (on_windows()) {
    for (const std::string& line : script) way.command += "echo \"" + line + "\"; ";
    way.command = "& { " + way.command + "} | Set-Content " + for_shell(script_file) + "; ";
  } else {
    way.command = "printf '%s\\n' " + for_shell(script) + " > " + for_shell(script_file) + " && ";
  }
  CommandWords parts{"dlv", core.mode};
  parts.insert(parts.end(), core.targets.begin(), core.targets.end());
  parts.insert(parts.end(), {kAnyGoVersion, "--init", script_file});
  if (!core.build_flags.empty()) parts.push_back("--build-flags=" + core.build_flags);
  CommandWords arguments = core.arguments;
  if (core.frame == GoFrame::kOwn) {
    parts.insert(parts.end(), {"-r", "stdin:" + calls});
  } else {
    arguments.insert(arguments.end(), {calls, "--debug"});
  }
  if (!arguments.empty()) parts.emplace_back("--");
  parts.insert(parts.end(), arguments.begin(), arguments.end());
  way.command += for_shell(parts);
  return way;
}

CommandWords go_files_in(const std::string& folder) {
  CommandWords found;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    const std::string path = os::text_of(at->path());
    if (path.ends_with(".go") && !path.ends_with("_test.go")) found.push_back(path);
  }
  return found;
}

// VS Code takes one path. A folder stands for several files if it is a module's package of just
// these.
std::string one_path_for(const CommandWords& sources) {
  if (sources.size() == 1) return sources.front();
  const auto folder = std::filesystem::path(whole_path(sources.front())).parent_path();
  if (go_files_in(os::text_of(folder)).size() != sources.size()) return {};
  for (auto above = folder; above.has_relative_path(); above = above.parent_path()) {
    if (os::facts_of(os::text_of(above / "go.mod"))) return os::text_of(folder);
  }
  return {};
}

// Reads `go run FLAGS TARGETS ARGUMENTS`. Returns nothing if Delve might build another program.
std::optional<GoCore> core_of_go_run(const CommandWords& parts) {
  GoCore core{.mode = "debug"};
  CommandWords flags;
  auto word = parts.begin() + 2;
  for (; word != parts.end() && word->starts_with('-'); ++word) {
    const std::string name = word->substr(0, word->find('='));
    const bool has_value = name == "-tags" || name == "-mod";
    if (!has_value && name != "-race" && name != "-buildvcs") return std::nullopt;
    flags.push_back(*word);
    if (has_value && name == *word && word + 1 != parts.end()) flags.push_back(*++word);
  }
  if (word == parts.end()) return std::nullopt;
  const auto is_source = [](const std::string& one) { return one.ends_with(".go"); };
  const auto rest = std::max(word + 1, std::find_if_not(word, parts.end(), is_source));
  core.build_flags = for_shell(flags);
  core.targets.assign(word, rest);
  core.arguments.assign(rest, parts.end());
  core.for_editor = one_path_for(core.targets);
  std::string text;
  for (const std::string& file : is_source(*word) ? core.targets : go_files_in(*word))
    text += bytes_of_program(file);
  if (text.empty()) return std::nullopt;
  core.frame = go_frame_in(text);
  return core;
}

DebuggerWay way_for_go_program(const CommandWords& parts, const std::string& bytes,
                               const std::string& calls) {
  const bool of_lab = has_bytes(bytes, "/lab_core");
  if (!has_bytes(bytes, "debug_info") || (of_lab && !has_bytes(bytes, "main.stopsHere"))) {
    return way_without_debugger(
        parts, calls,
        of_lab ? words::phrase("To stop in Delve, build the core again with raftarium lab core.")
               : words::phrase("To stop in Delve, build the core without the linker's -s and -w."));
  }
  return way_with_delve({.frame = of_lab ? GoFrame::kLab : go_frame_in(bytes),
                         .targets = {parts.front()},
                         .for_editor = parts.front(),
                         .arguments = CommandWords(parts.begin() + 1, parts.end())},
                        calls);
}

DebuggerWay way_with_gdb(const CommandWords& parts, const std::string& calls) {
  DebuggerWay way{"gdb"};
  const CommandWords arguments(parts.begin() + 1, parts.end());
  // gdb gives the rest of its command `run` to a shell.
  const std::string run =
      "run " + for_shell(arguments) + (arguments.empty() ? "< " : " < ") + for_shell(calls);
  way.command = for_shell(CommandWords{"gdb", "-ex", "break stop_here", "-ex", run, parts.front()});
  CommandWords redirected = arguments;
  redirected.insert(redirected.end(), {"<", whole_path(calls)});
  way.vs_code =
      launch_json("cppdbg",
                  {{"program", json::verbatim(whole_path(parts.front()))},
                   {"MIMode", "gdb"},
                   {"setupCommands", json::List{json::Object{{"text", "break stop_here"}}}}},
                  redirected);
  way.hint = words::phrase(
      "Let your core call an empty function stop_here() when a call has \"stop\":true, and build "
      "it with -g. gdb stops there; type finish, and then s to step into your code.");
  return way;
}

}  // namespace

DebuggerWay way_to_debugger(const std::string& command, const std::string& calls) {
  const Result<CommandWords> split = own::split_command(command);
  const CommandWords parts = split ? *split : CommandWords{command};
  // A file's name must not look like an option.
  const std::string file = calls.starts_with('-') ? "./" + calls : calls;
  const std::string name = program_name(parts.front());
  const auto script = std::find_if(parts.begin(), parts.end(),
                                   [](const std::string& word) { return word.ends_with(".py"); });
  if (starts_python(name, script != parts.end()))
    return way_with_pdb(parts, static_cast<std::size_t>(script - parts.begin()), file);
  if ((name == "go" || name == "go.exe") && parts.size() > 2 && parts[1] == "run") {
    const std::optional<GoCore> core = core_of_go_run(parts);
    return core ? way_with_delve(*core, file) : way_without_debugger(parts, file);
  }
  // A program with arguments may only launch the core, as node and java do. It counts as the core
  // if it has a place to stop at.
  const std::string bytes = bytes_of_program(parts.front());
  const bool is_go = has_bytes(bytes, "\xff Go buildinf:");
  if (parts.size() > 1 && !has_bytes(bytes, is_go ? "runtime.Breakpoint" : "stop_here"))
    return way_without_debugger(parts, file);
  if (is_go) return way_for_go_program(parts, bytes, file);
  const bool fits_gdb = bytes.starts_with("\177ELF") || bytes.starts_with("MZ");
  return fits_gdb ? way_with_gdb(parts, file) : way_without_debugger(parts, file);
}

}  // namespace step
