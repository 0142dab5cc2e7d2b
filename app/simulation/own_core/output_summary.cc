#include "app/simulation/own_core/output_summary.h"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "app/simulation/own_core/program.h"

namespace own {
namespace {

// Who wrote a frame's code. The summary shows a frame of the first kind that the stack has.
enum class Author : std::uint8_t { kUser, kAdapter, kLibrary };

struct StackFrame {
  std::string place;  // such as "raft/log.go:41"
  std::string function;
  Author author = Author::kUser;
};

struct StackTrace {
  std::string error;
  std::vector<StackFrame> frames;  // the innermost one first
};

bool has_part(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

// Returns the text after the last of these characters, or all of it.
std::string_view after_last(std::string_view text, std::string_view characters) {
  return text.substr(text.find_last_of(characters) + 1);
}

std::string plain_line(std::string line) {
  std::replace(line.begin(), line.end(), '\t', ' ');
  line.erase(0, line.find_first_not_of(' '));
  line.erase(line.find_last_not_of(" \r") + 1);
  return shortened(line);
}

Author go_author(std::string_view package, std::string_view function, std::string_view path) {
  const bool standard =
      is_one_of(package.substr(0, package.find('/')),
                {"bufio",   "bytes",    "cmp",     "container", "context", "encoding", "errors",
                 "fmt",     "internal", "io",      "iter",      "log",     "maps",     "math",
                 "os",      "panic",    "reflect", "runtime",   "slices",  "sort",     "strconv",
                 "strings", "sync",     "syscall", "time",      "unicode"});
  // A logger panics on behalf of its caller.
  const std::string_view name = after_last(function, ".");
  const bool logger = is_one_of(after_last(package, "/"), {"log", "logger", "logging"}) ||
                      is_one_of(name, {"Panic", "Panicf", "Panicln", "panicf"});
  // The core itself may be a downloaded module, as etcd's is.
  const bool downloaded = has_part(path, "@v") || has_part(path, "/vendor/");
  const bool core = has_part(std::string(package) + "/", "/raft/");
  if (standard || logger || (downloaded && !core)) return Author::kLibrary;
  return package == "main" ? Author::kAdapter : Author::kUser;
}

// Reads the two lines of a frame, such as "x/raft.(*Raft).Step(0x1)" and "\t/x/raft/raft.go:7
// +0x2".
StackFrame go_frame(std::string_view call, std::string_view where) {
  call = call.substr(0, call.rfind('('));
  const std::size_t dot = call.find('.', call.rfind('/') + 1);
  const std::string_view function = call.substr(dot + 1);
  where = where.substr(1, where.find(' ', where.rfind(':')) - 1);
  // Keep the file's folder, which is its package.
  const std::size_t slash = where.rfind('/');
  const std::size_t folder =
      slash == std::string_view::npos || slash == 0 ? 0 : where.rfind('/', slash - 1) + 1;
  return {std::string(where.substr(folder)), std::string(function),
          go_author(call.substr(0, dot), function, where)};
}

std::optional<StackTrace> go_trace(const std::vector<std::string>& lines) {
  // The message may follow other output that did not end its line.
  const auto error = std::find_if(lines.rbegin(), lines.rend(), [](const std::string& line) {
    return !line.starts_with('\t') &&
           (has_part(line, "panic: ") || has_part(line, "fatal error: "));
  });
  if (error == lines.rend()) return std::nullopt;
  StackTrace trace{*error, {}};
  for (auto line = error.base(); line != lines.end(); ++line) {
    // Stop after the first goroutine that is not the runtime's own. That one has failed.
    const bool seen =
        std::any_of(trace.frames.begin(), trace.frames.end(),
                    [](const StackFrame& one) { return one.author != Author::kLibrary; });
    if (seen && line->starts_with("goroutine ")) break;
    const std::string& call = *(line - 1);
    if (line->starts_with('\t') && has_part(*line, ".go:") && call.ends_with(')')) {
      trace.frames.push_back(go_frame(call, *line));
    }
  }
  return trace;
}

constexpr std::string_view kPythonFile = "  File \"";

// Reads a line such as `  File "/x/raft.py", line 7, in step`. A syntax error names no function.
std::optional<StackFrame> python_frame(std::string_view line) {
  constexpr std::string_view kLine = "\", line ";
  constexpr std::string_view kIn = ", in ";
  const std::size_t end = line.rfind(kLine);
  if (!line.starts_with(kPythonFile) || end == std::string_view::npos) return std::nullopt;
  const std::string_view path = line.substr(kPythonFile.size(), end - kPythonFile.size());
  const std::string_view rest = line.substr(end + kLine.size());
  const std::size_t in = rest.find(kIn);
  const bool library = path.starts_with("<frozen") || has_part(path, "/lib/python") ||
                       has_part(path, "/lib64/python") || has_part(path, "\\Lib\\");
  return StackFrame{std::string(after_last(path, "/\\")) + ":" + std::string(rest.substr(0, in)),
                    std::string(in == std::string_view::npos ? "" : rest.substr(in + kIn.size())),
                    library ? Author::kLibrary : Author::kUser};
}

// Reads the last traceback. Its lines are indented, and the error follows them.
std::optional<StackTrace> python_trace(const std::vector<std::string>& lines) {
  const auto indented = [](const std::string& line) { return line.starts_with(' '); };
  const auto last = std::find_if(lines.rbegin(), lines.rend(), [](const std::string& line) {
    return line.starts_with(kPythonFile);
  });
  if (last == lines.rend()) return std::nullopt;
  const auto error = std::find_if_not(last.base(), lines.end(), indented);
  if (error == lines.end()) return std::nullopt;
  StackTrace trace{*error, {}};
  for (auto line = last; line != lines.rend() && indented(*line); ++line) {
    if (const auto frame = python_frame(*line)) trace.frames.push_back(*frame);
  }
  return trace;
}

std::string trace_summary(const StackTrace& trace) {
  const auto first = std::min_element(
      trace.frames.begin(), trace.frames.end(),
      [](const StackFrame& a, const StackFrame& b) { return a.author < b.author; });
  std::string out = plain_line(trace.error) + ", at " + plain_line(first->place);
  if (!first->function.empty()) out += " in " + plain_line(first->function);
  const auto caller = std::find_if(first + 1, trace.frames.end(), [&](const StackFrame& frame) {
    return frame.author == first->author && frame.place != first->place;
  });
  return caller == trace.frames.end() ? out : out + ", called from " + plain_line(caller->place);
}

}  // namespace

std::string output_summary(const std::vector<std::string>& lines) {
  for (const auto& trace : {go_trace(lines), python_trace(lines)}) {
    if (trace && !trace->frames.empty()) return trace_summary(*trace);
  }
  constexpr std::size_t kLast = 3;
  std::string out = plain_line(lines.front());
  const std::size_t from = lines.size() - std::min(kLast, lines.size() - 1);
  for (std::size_t i = from; i < lines.size(); ++i) {
    out += (i == from ? " … " : " / ") + plain_line(lines[i]);
  }
  return out;
}

}  // namespace own
