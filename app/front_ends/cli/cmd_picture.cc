// The window, and a picture of it without a display.
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/run_report.h"
#include "app/front_ends/window/window.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/library.h"

namespace cli {
namespace {

#ifdef RAFTARIUM_HAS_PICTURES

bool is_trace(const std::string& path) {
  // What drives bare cores is shown as one.
  const std::string ending = files::ending_of(path);
  return ending == ".jsonl" || ending == ".txt";
}

Exit exit_of(const Error& error) {
  return error.code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile;
}

Result<ui::ShotOptions> shot_options(const Arguments& arguments) {
  ui::ShotOptions options;
  if (const auto size = arguments.value("--size")) {
    constexpr std::uint64_t kMostPixels = 16384;
    const auto pixels = to_pixel_size(*size, kMostPixels);
    if (!pixels) return bad_value("--size", "WxH in pixels, such as 1920x1080", *size);
    options.width = pixels->width;
    options.height = pixels->height;
  }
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

// --at step:N; without it the first.
Result<std::uint64_t> lesson_step(const Arguments& arguments) {
  const auto at = arguments.value("--at");
  if (!at) return std::uint64_t{1};
  constexpr std::string_view kStep = "step:";
  const auto number = at->starts_with(kStep)
                          ? scenario::to_number(std::string_view(*at).substr(kStep.size()))
                          : std::nullopt;
  if (!number) return bad_value("--at", "step:N for a lesson", *at);
  return *number;
}

#endif

}  // namespace

#ifdef RAFTARIUM_HAS_PICTURES

Exit shot_command(const Arguments& arguments) {
  const std::string& file = arguments.rest()[0];
  const std::string& out = arguments.rest()[1];
  if (same_file(file, out)) return fail(Exit::kUsage, out + ": would overwrite what is drawn");
  const auto options = shot_options(arguments);
  if (!options) return fail(Exit::kUsage, options.error());
  if (const Status free = files::check_can_write(out); !free) {
    return fail(Exit::kFile, free.error());
  }
  if (is_lesson(file)) {
    const auto step = lesson_step(arguments);
    if (!step) return fail(Exit::kUsage, step.error());
    const Status drawn = ui::render_lesson_png(file, *step, *options, out);
    return drawn ? Exit::kOk : fail(exit_of(drawn.error()), drawn.error());
  }
  const auto target = arguments.target();
  if (!target) return fail(Exit::kUsage, target.error());
  if (is_trace(file)) {
    const Status drawn = ui::render_trace_png(file, *target, *options, out);
    return drawn ? Exit::kOk : fail(exit_of(drawn.error()), drawn.error());
  }
  Opened opened = open_run(file, *target, arguments.value("--core").value_or(""));
  if (!opened.session) return opened.exit;
  const Status drawn = ui::render_window_png(*opened.session, *options, out);
  if (!drawn) return fail(exit_of(drawn.error()), drawn.error());
  return opened.exit;
}

#else

Exit shot_command(const Arguments&) {
  return fail(Exit::kFile, "this build has no pictures; configure it with the target ui");
}

#endif

#ifdef RAFTARIUM_HAS_WINDOW

Exit window_command(const Arguments& arguments) {
  std::optional<std::string> file;
  if (!arguments.rest().empty()) file = arguments.rest().front();
  const auto target = arguments.target();
  if (!target) return fail(Exit::kUsage, target.error());
  const std::string core = arguments.value("--core").value_or("");
  if (!core.empty() && file && (is_trace(*file) || is_lesson(*file)))
    return fail(Exit::kUsage, "--core needs a scenario, a recording or no file");
  if (arguments.has("--at")) {
    if (!file) return fail(Exit::kUsage, "--at needs a file to open");
    if (is_lesson(*file)) return fail(Exit::kUsage, "a lesson begins at its first step: no --at");
    // What is wrong with file or position is told before any window appears, with its exit code.
    if (!is_trace(*file)) {
      const Opened probe = open_run(*file, *target, core);
      if (!probe.session) return probe.exit;
    }
  }
  if (file && is_lesson(*file)) {
    // What is wrong with it is told with its exit code.
    const lesson::Loaded loaded = lesson::load_lesson(*file);
    if (loaded.error) return fail(Exit::kFile, *loaded.error);
    for (const std::string& error : loaded.parsed.errors) message(error);
    if (!loaded.parsed.lesson) return Exit::kUsage;
  }
  return static_cast<Exit>(ui::run_window(std::move(file), {.target = *target, .core = core}));
}

Exit lesson_window(const std::string& path, const std::optional<std::string>& language) {
  return static_cast<Exit>(ui::run_window(path, {.language = language}));
}

Exit view_window(const std::string& trace) {
  return static_cast<Exit>(ui::run_window(trace, {.trace = true}));
}

#else

Exit window_command(const Arguments&) {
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
