// The command that opens the window, and raftarium shot, which draws the window into a file.
#include <filesystem>

#include "app/checking/file_kinds/file_kind.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/window/window.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/folder_repair.h"
#include "app/simulation/session/own_program.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/puzzle.h"

namespace cli {
namespace {

[[maybe_unused]] bool is_trace(const std::string& path) {
  // An interaction file (.txt) is shown as a trace, too.
  return files::ending_of(path) == ".jsonl" || file_kinds::names_interaction(path);
}

[[maybe_unused]] bool names_folder(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_directory(path, ignored);
}

[[maybe_unused]] Opened open_run_or_folder(const std::string& path, const session::Target& target,
                                           const std::string& core, std::string* text = nullptr) {
  if (!names_folder(path)) return open_run(path, target, core, text);
  auto booted = session::boot_folder(path, {}, target, core);
  if (booted) {
    if (const auto mixed = session::find_mixed_databases(*booted))
      message(mixed->error_in(path).message);
    return {*std::move(booted), Exit::kOk};
  }
  const bool usage = booted.error().code == Code::kInvalidArgument;
  return {std::nullopt, fail(usage ? Exit::kUsage : Exit::kFile, booted.error())};
}

}  // namespace

#ifdef RAFTARIUM_HAS_PICTURES

namespace {

// If drawing failed, prints the error and returns its exit code. Otherwise returns `exit`.
Exit exit_of(const Status& drawn, Exit exit = Exit::kOk) {
  if (drawn) return exit;
  return fail(drawn.error().code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile,
              drawn.error());
}

Result<ui::ShotOptions> shot_options(const Arguments& arguments) {
  ui::ShotOptions options;
  constexpr std::uint64_t kMostPixels = 16384;
  RAFT_TRY_ASSIGN(const PixelSize size,
                  arguments.size({options.width, options.height}, kMostPixels, "1920x1080"));
  options.width = size.width;
  options.height = size.height;
  if (const auto scale = arguments.value("--scale")) {
    const auto parsed = scenario::to_duration(*scale);  // a number with up to three decimals
    if (!parsed || parsed->millis < 100 || parsed->millis > 10000) {
      return bad_value("--scale", "a factor from 0.1 to 10", *scale);
    }
    options.scale = static_cast<double>(parsed->millis) / 1000;
  }
  options.theme = arguments.value("--theme").value_or(options.theme);
  options.view = arguments.value("--view").value_or(options.view);
  options.language = arguments.value("--lang").value_or(options.language);
  return options;
}

// Reads --at step:N or step:N.K, and returns the step and its beat. Both are 1 by default.
Result<std::pair<std::uint64_t, std::uint64_t>> lesson_step(const Arguments& arguments) {
  constexpr std::string_view kStep = "step:";
  const std::string at = arguments.value("--at").value_or("step:1");
  const std::size_t dot = std::min(at.find('.'), at.size());
  const auto step = at.starts_with(kStep)
                        ? scenario::to_number(at.substr(kStep.size(), dot - kStep.size()))
                        : std::nullopt;
  const auto beat = scenario::to_number(dot == at.size() ? "1" : at.substr(dot + 1));
  if (!step || !beat) return bad_value("--at", "step:N for a lesson, or step:N.K for a beat", at);
  return std::pair(*step, *beat);
}

}  // namespace

Result<Exit> shot_command(const Arguments& arguments) {
  const std::string& file = arguments.rest()[0];
  const std::string& out = arguments.rest()[1];
  RAFT_TRY_ASSIGN(const auto options, shot_options(arguments));
  if (files::names_lesson(file)) {
    RAFT_TRY_ASSIGN(const auto at, lesson_step(arguments));
    return exit_of(ui::render_lesson_png(file, at.first, options, out, at.second));
  }
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  if (is_trace(file)) return exit_of(ui::render_trace_png(file, target, options, out));
  std::string text;
  Opened opened = open_run_or_folder(file, target, arguments.value("--core").value_or(""), &text);
  if (!opened.session) return opened.exit;
  const auto& program = session::program_of(*opened.session);
  if (const auto core = arguments.value("--core"); core && program && !program->may_run())
    RAFT_TRY(or_usage_error(program->allow(*core), "--core: "));
  return exit_of(ui::render_window_png(*opened.session, options, out, {text, file}), opened.exit);
}

#else

Result<Exit> shot_command(const Arguments&) {
  return fail(Exit::kFile,
              "this build cannot draw the window into a file; the desktop program can");
}

#endif

#ifdef RAFTARIUM_HAS_WINDOW

namespace {

// Prints the errors of a lesson or a puzzle. Returns false if it cannot be played.
bool parses(const std::string& text, const std::string& file) {
  if (puzzle::is_puzzle(text)) {
    const puzzle::Parsed parsed = puzzle::parse_puzzle(text, file);
    for (const std::string& error : parsed.errors) message(error);
    return parsed.puzzle.has_value();
  }
  const lesson::Parsed parsed = lesson::parse_lesson(text, file);
  for (const std::string& error : parsed.errors) message(error);
  return parsed.lesson.has_value();
}

}  // namespace

Result<Exit> window_command(const Arguments& arguments) {
  std::optional<std::string> file;
  if (!arguments.rest().empty()) file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  const std::string core = arguments.value("--core").value_or("");
  const bool is_lesson = file && files::names_lesson(*file);
  if (!core.empty() && file && (is_trace(*file) || is_lesson))
    return fail(Exit::kUsage, "--core needs a scenario, a recording or no file");
  if (arguments.has("--at")) {
    if (!file) return fail(Exit::kUsage, "--at needs a file to open");
    if (is_lesson) return fail(Exit::kUsage, "a lesson begins at its first step: no --at");
    // Try the file and the position first, so that an error ends the program before a window opens.
    if (!is_trace(*file)) {
      const Opened probe = open_run_or_folder(*file, target, core);
      if (!probe.session) return probe.exit;
    }
  }
  if (is_lesson) {
    const Result<std::string> text = lesson::read_lesson_file(*file);
    if (!text) return fail(Exit::kFile, text.error());
    if (!parses(*text, *file)) return Exit::kUsage;
  }
  return static_cast<Exit>(ui::run_window(
      std::move(file),
      {.target = target, .core = core, .room = arguments.value("--room").value_or("")}));
}

Exit lesson_window(const std::string& path, const std::optional<std::string>& language) {
  return static_cast<Exit>(ui::run_window(path, {.language = language}));
}

Exit view_window(const std::string& trace) {
  return static_cast<Exit>(ui::run_window(trace, {.trace = true}));
}

#else

Result<Exit> window_command(const Arguments&) {
  return fail(Exit::kFile,
              "this build has no window; configure it with RAFTARIUM_UI=ON, or use raftarium run");
}

Exit lesson_window(const std::string&, const std::optional<std::string>&) {
  return fail(Exit::kFile,
              "this build has no window; configure it with RAFTARIUM_UI=ON, or use --text");
}

Exit view_window(const std::string&) {
  return fail(Exit::kFile,
              "this build has no window; configure it with RAFTARIUM_UI=ON, or use view --check");
}

#endif

}  // namespace cli
