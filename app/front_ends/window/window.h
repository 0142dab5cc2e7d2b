// The window's interface for code that does not include ImGui. Target `ui` draws screenshots
// without a display. Target `ui_window` opens the real window and needs a display with OpenGL 3.3.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "app/simulation/session/session.h"
#include "raft/result.h"

namespace ui {

struct ShotOptions {
  int width = 1920;  // pixels
  int height = 1080;
  double scale = 1;             // at scale 1, an em is 16 pixels
  std::string theme = "dark";   // dark, light, projector
  std::string view = "ring";    // ring, sequence, both, history, demo, notes
  std::string language = "en";  // en, zh
};

// Where the run of a picture comes from.
struct ShotSource {
  std::string scenario{};  // its text, or empty
  std::string file{};
};

// Draws the whole window for `session` and writes it to `path` as PNG. Does not change the session.
// Errors: kInvalidArgument for options, kIo for fonts or the file.
Status render_window_png(session::Session& session, const ShotOptions& options,
                         const std::string& path, const ShotSource& source = {});

// Like render_window_png(), but shows a trace at a tick, after a line (AtEvent) or at its end. Also
// fails if the trace is invalid.
Status render_trace_png(const std::string& trace, const session::Target& target,
                        const ShotOptions& options, const std::string& path);

// Like render_window_png(), but shows a lesson at `step` and its `beat`, both counted from 1.
// Earlier questions are skipped and earlier goals are solved. A puzzle is shown after step - 1
// moves of its solution. Also fails if the lesson is invalid or one of its blocks fails.
Status render_lesson_png(const std::string& lesson, std::uint64_t step, const ShotOptions& options,
                         const std::string& path, std::uint64_t beat = 1);

// Returns the base address for links to runs from the settings, or an empty string if it is not
// set.
std::string page_of_links();

// Benchmarks for `raftarium bench ui` (docs/performance.md). bench_frames() measures the cost of
// building a frame. bench_window() measures the time until the first frame appears; it is in target
// `ui_window` and needs a display.
using BenchEmit = std::function<void(const std::string& name, const std::string& metric,
                                     double value, const std::string& peer)>;
Status bench_frames(const BenchEmit& emit);
Status bench_window(const BenchEmit& emit);

// Options for run_window(), which is in target `ui_window`. That function opens the window, shows
// `file` (if given) at `target`, and runs until the window is closed. It returns the exit code: 0,
// or 2 with a message on stderr (no display, no OpenGL 3.3, no fonts, unreadable file).
struct WindowOptions {
  session::Target target = session::AtEnd{};
  bool trace = false;                     // read the file as a trace, whatever its name
  std::optional<std::string> language{};  // "en" or "zh"; overrides the saved setting
  std::string core{};  // command line of the nodes' program; empty for the built-in core
  std::string room{};  // see Phones::open(); empty: no room
};
int run_window(std::optional<std::string> file, const WindowOptions& options);

}  // namespace ui
