// The command that plays a file of calls in the debugger of the core's language.
#include <algorithm>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "app/explaining/step/own_lines.h"
#include "app/simulation/own_core/process.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/descriptor.h"
#include "os/files.h"
#include "os/paths.h"

namespace step {
namespace {

using CommandWords = std::vector<std::string>;

bool on_windows() { return !own::backslash_escapes(); }

std::string for_shell(const std::string& word) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("_-./:+").find(c) != std::string_view::npos ||
           (c == '\\' && on_windows());
  };
  if (!word.empty() && std::all_of(word.begin(), word.end(), is_plain)) return word;
  const char quote = on_windows() ? '"' : '\'';
  std::string out(1, quote);
  for (const char c : word) {
    if (c != quote) {
      out += c;
    } else {
      out += on_windows() ? R"("")" : R"('\'')";
    }
  }
  return out + quote;
}

std::string for_shell(const CommandWords& parts) {
  std::string out;
  for (const std::string& word : parts) out += (out.empty() ? "" : " ") + for_shell(word);
  return out;
}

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

DebuggerWay way_with_pdb(CommandWords parts, std::size_t script, const std::string& calls) {
  DebuggerWay way{"pdb"};
  way.hint = words::phrase(
      "pdb stops in your code, at the start of this call. Type n for the next line, s to step into "
      "a function, and p self.term to print a value.");
  if (script < parts.size()) {
    const std::string text = bytes_of_program(parts[script]);
    if (has_bytes(text, "stdin") && !has_bytes(text, "--debug")) {
      way.hint = words::phrase(
          "{1} cannot play a file of calls yet. First copy the frame from the end of today's "
          "raft.py, with its imports and advance(); raftarium example raft.py writes that file.",
          program_name(parts[script]));
    }
    CommandWords arguments(parts.begin() + static_cast<std::ptrdiff_t>(script) + 1, parts.end());
    arguments.push_back(whole_path(calls));
    way.vs_code =
        launch_json("debugpy", {{"program", json::verbatim(whole_path(parts[script]))}}, arguments);
  }
  parts.insert(parts.end(), {calls, "--debug"});
  way.command = for_shell(parts);
  return way;
}

// `mode` is "exec" for a program, and "debug" for sources.
DebuggerWay way_with_delve(const char* mode, const std::string& program, CommandWords arguments,
                           const std::string& calls, bool of_lab) {
  DebuggerWay way{"Delve"};
  // The core stops in its frame. From there, these commands lead into the student's code.
  const std::string break_at_entries =
      R"(break /raft\.(newRaft|NewRawNode|.*[Rr]aft.\.(Step|tick.*))"
      R"(|.*\.(Advance|ApplyConfChange|CreateSnapshot))$/)";
  const CommandWords script =
      of_lab ? CommandWords{"continue", "stepout", "stepout"}
             : CommandWords{"continue", break_at_entries, "continue", "clearall"};
  const std::string script_file = calls + ".dlv";
  if (on_windows()) {
    for (const std::string& line : script) way.command += "echo \"" + line + "\"; ";
    way.command = "& { " + way.command + "} | Set-Content " + for_shell(script_file) + "; ";
  } else {
    way.command = "printf '%s\\n' " + for_shell(script) + " > " + for_shell(script_file) + " && ";
  }
  CommandWords parts{"dlv", mode, program, "--init", script_file, "--"};
  parts.insert(parts.end(), arguments.begin(), arguments.end());
  parts.insert(parts.end(), {calls, "--debug"});
  way.command += for_shell(parts);
  arguments.insert(arguments.end(), {whole_path(calls), "--debug"});
  way.vs_code = launch_json(
      "go", {{"mode", mode}, {"program", json::verbatim(whole_path(program))}}, arguments);
  way.hint = of_lab ? words::phrase(
                          "Build the core with lab.go core -debug first. Delve stops where your "
                          "code first takes its lock in this call. Type n for the next line.")
                    : words::phrase(
                          "Delve stops in your code, at the start of this call. Type n for the "
                          "next line. To see all variables, build with -gcflags=all=\"-N -l\".");
  return way;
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

std::string shell_line(const std::vector<std::string>& words) { return for_shell(words); }

DebuggerWay way_to_debugger(const std::string& command, const std::string& calls) {
  const Result<CommandWords> split = own::split_command(command);
  const CommandWords parts = split ? *split : CommandWords{command};
  // A file's name must not look like an option.
  const std::string file = calls.starts_with('-') ? "./" + calls : calls;
  const std::string name = program_name(parts.front());
  const auto script = std::find_if(parts.begin(), parts.end(),
                                   [](const std::string& word) { return word.ends_with(".py"); });
  if (script != parts.end() || name.starts_with("python") || name.starts_with("pypy"))
    return way_with_pdb(parts, static_cast<std::size_t>(script - parts.begin()), file);
  if (name == "go" && parts.size() > 2 && parts[1] == "run" && !parts[2].starts_with('-'))
    return way_with_delve("debug", parts[2], {parts.begin() + 3, parts.end()}, file, false);
  const std::string bytes = bytes_of_program(parts.front());
  if (!has_bytes(bytes, "\xff Go buildinf:")) return way_with_gdb(parts, file);
  return way_with_delve("exec", parts.front(), {parts.begin() + 1, parts.end()}, file,
                        has_bytes(bytes, "/lab_core"));
}

}  // namespace step
