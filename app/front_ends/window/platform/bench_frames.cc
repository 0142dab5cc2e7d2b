// Measures the cost of building the window's frames, compared with ImGui's demo window.
#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <vector>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/widgets/rasteriser.h"
#include "app/front_ends/window/window.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/os/system.h"

namespace ui {
namespace {

constexpr int kRounds = 7, kFrames = 60;

double cpu_nanoseconds() { return static_cast<double>(os::cpu_nanoseconds()); }

struct BenchContext : imgui::Context {
  BenchContext() {
    ImGuiIO& io = ImGui::GetIO();
    io.DisplaySize = {1920, 1080};
    io.DeltaTime = 1.0f / 60;
    imgui::configure();
    io.BackendFlags |= ImGuiBackendFlags_RendererHasVtxOffset;
    io.MousePos = {-1, -1};
  }
};

// The labels to open in ImGui 1.86's demo: its sections, their tree nodes, and the table nodes.
constexpr std::array kSections = {"Help",
                                  "Configuration",
                                  "Window options",
                                  "Widgets",
                                  "Layout & Scrolling",
                                  "Popups & Modal windows",
                                  "Tables & Columns",
                                  "Filtering",
                                  "Inputs, Navigation & Focus"};
constexpr std::array kNodes = {"Configuration##2",
                               "Backend Flags",
                               "Style",
                               "Capture/Logging",
                               "Basic",
                               "Trees",
                               "Collapsing Headers",
                               "Bullets",
                               "Text",
                               "Images",
                               "Combo",
                               "List boxes",
                               "Selectables",
                               "Text Input",
                               "Tabs",
                               "Plotting",
                               "Color/Picker Widgets",
                               "Drag/Slider Flags",
                               "Range Widgets",
                               "Data Types",
                               "Multi-component Widgets",
                               "Vertical Sliders",
                               "Drag and Drop",
                               "Querying Item Status (Edited/Active/Hovered etc.)",
                               "Querying Window Status (Focused/Hovered etc.)",
                               "Disable block",
                               "Child windows",
                               "Widgets Width",
                               "Basic Horizontal Layout",
                               "Groups",
                               "Text Baseline Alignment",
                               "Scrolling",
                               "Clipping",
                               "Popups",
                               "Context menus",
                               "Modals",
                               "Menus inside a regular window",
                               "Columns (legacy API)",
                               "Mouse State",
                               "Keyboard & Navigation State",
                               "Tabbing",
                               "Focus from code",
                               "Dragging",
                               "Mouse cursors"};
constexpr std::array kTableNodes = {"Basic",
                                    "Borders, background",
                                    "Resizable, stretch",
                                    "Resizable, fixed",
                                    "Resizable, mixed",
                                    "Reorderable, hideable, with headers",
                                    "Padding",
                                    "Explicit widths",
                                    "Vertical scrolling, with clipping",
                                    "Horizontal scrolling",
                                    "Columns flags",
                                    "Columns widths",
                                    "Nested tables",
                                    "Row height",
                                    "Outer size",
                                    "Background color",
                                    "Tree view",
                                    "Item width",
                                    "Custom headers",
                                    "Context menus",
                                    "Synced instances",
                                    "Sorting",
                                    "Advanced"};

class Demo {
 public:
  // With `open`, the demo fills the display and has all tree nodes open. Otherwise it has its
  // default size, with only its sections open so that it still draws something.
  explicit Demo(bool open) {
    imgui::build(*ImGui::GetIO().Fonts, 0, '?');
    frame();
    ImGuiWindow* demo = ImGui::FindWindowByName("Dear ImGui Demo");
    for (const char* section : kSections) demo->StateStorage.SetInt(demo->GetID(section), 1);
    if (!open) return;
    for (const char* node : kNodes) demo->StateStorage.SetInt(demo->GetID(node), 1);
    const ImGuiID tables = demo->GetID("Tables");
    for (const char* node : kTableNodes) demo->StateStorage.SetInt(ImHashStr(node, 0, tables), 1);
    ImGui::SetWindowPos(demo, {0, 0});
    ImGui::SetWindowSize(demo, ImGui::GetIO().DisplaySize);
    for (int i = 0; i < 3; ++i) frame();
  }
  void frame() {
    context_.use();
    ImGui::NewFrame();
    ImGui::ShowDemoWindow();
    ImGui::Render();
  }

 private:
  BenchContext context_;
};

// Advances the run by one frame's time, as playing would, but outside the measurement.
Status pass_frame(session::Session& session) {
  constexpr sim::Duration kFrame{17};  // one tick per second at 60 frames per second
  const auto stop = session.run(session.position().at + kFrame);
  if (stop) return Error{Code::kInvalidArgument, "the run has stopped"};
  return ok();
}

class Ours {
 public:
  explicit Ours(session::Session session) : session_(std::move(session)), app_(session_) {
    UiState& state = app_.state();
    state.faults_open = true;
    state.stage_view = StageView::kBoth;
  }
  Status frame() {
    context_.use();
    RAFT_TRY(app_.prepare(1920, 1080));
    app_.frame(0);
    in_flight_ += static_cast<double>(session_.view().messages.size());
    ++frames_;
    return ok();
  }
  Status pass() { return pass_frame(session_); }
  // Selects the newest message, so that its page computes a forecast for it.
  void choose_message() {
    const sim::ClusterView& view = session_.view();
    if (view.messages.empty()) return;
    app_.state().selected = scene::Target::of_message(view.messages.back().id);
  }
  // Returns the mean number of messages in flight per frame.
  double in_flight() const { return in_flight_ / std::max(1.0, frames_); }
  App& app() {
    context_.use();
    return app_;
  }

 private:
  BenchContext context_;
  session::Session session_;
  App app_;
  double in_flight_ = 0, frames_ = 0;
};

// Plays the lines, and runs on until the number of messages in flight is steady.
Result<session::Session> session_after(std::initializer_list<const char*> lines) {
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start({}));
  for (const char* line : lines) {
    RAFT_TRY_ASSIGN(const scenario::Statement statement, scenario::parse_statement(line, "bench"));
    RAFT_TRY(session.execute(statement));
  }
  session.tick(sim::ticks(40));
  return session;
}

// Returns a session of five nodes with a leader and slow links, so that about 200 messages are in
// flight.
Result<session::Session> busy_session() {
  return session_after(
      {"until leader any within 60", "clients 27 think=1..2", "link *->* delay=3..6"});
}

// Writes a trace in which each of five nodes gets a log of length `entries`, spread over `appends`
// append events.
Status write_trace(const std::string& path, std::uint64_t entries, std::uint64_t appends) {
  std::ofstream out(path);
  const auto line = [](std::uint64_t tick, int node, std::string_view kind) {
    return json::Object{{"tick", tick}, {"node", node}, {"kind", kind}, {"term", 1}};
  };
  for (int node = 1; node <= 5; ++node) out << line(0, node, "term").text() << '\n';
  out << line(1, 1, "role").add("role", "leader").text() << '\n';
  const std::uint64_t piece = entries / appends;
  for (int node = 1; node <= 5; ++node) {
    for (std::uint64_t first = 1; first <= entries; first += piece) {
      json::List list;
      for (std::uint64_t i = first; i < first + piece && i <= entries; ++i)
        list.add(json::List{i, 1, "e"});
      out << line(2 + first / piece, node, "append").add("entries", list).text() << '\n';
    }
  }
  out.close();
  if (!out) return Error{Code::kIo, path + ": cannot be written"};
  return ok();
}

double median(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  return values[values.size() / 2];
}

struct Case {
  std::function<Status()> frame;
  std::function<Status()> before = [] { return ok(); };  // runs before each frame, unmeasured
  std::vector<double> rounds{};
  double cpu_ns() const { return median(rounds); }
};

// Measures CPU time per frame. The cases take turns, so that load on the machine affects all alike.
Status measure(std::initializer_list<Case*> cases) {
  for (int round = 0; round < kRounds; ++round) {
    for (Case* const one : cases) {
      double spent = 0;
      for (int i = 0; i < kFrames; ++i) {
        RAFT_TRY(one->before());
        const double start = cpu_nanoseconds();
        RAFT_TRY(one->frame());
        spent += cpu_nanoseconds() - start;
      }
      one->rounds.push_back(spent / kFrames);
    }
  }
  return ok();
}

// Measures a busy cluster, both playing and paused, and compares it with ImGui's demo.
Status bench_busy(const BenchEmit& emit) {
  RAFT_TRY_ASSIGN(session::Session session, busy_session());
  Ours window(std::move(session));
  RAFT_TRY_ASSIGN(session::Session same, busy_session());
  Ours inspecting(std::move(same));
  Demo folded(false), open(true);
  const auto shown = [](Demo& demo) {
    return [&demo]() -> Status {
      demo.frame();
      return ok();
    };
  };
  Case moving{[&] { return window.frame(); }, [&] { return window.pass(); }};
  Case standing{[&] { return window.frame(); }};
  Case forecasting{[&] { return inspecting.frame(); },
                   [&] {
                     const Status passed = inspecting.pass();
                     inspecting.choose_message();
                     return passed;
                   }};
  Case demo_folded{shown(folded)}, demo_open{shown(open)};
  RAFT_TRY(measure({&moving, &standing, &forecasting, &demo_folded, &demo_open}));
  emit("ui-frame", "messages", window.in_flight(), "raftarium");
  emit("ui-frame", "cpu_ns", moving.cpu_ns(), "raftarium");
  emit("ui-frame-standing", "cpu_ns", standing.cpu_ns(), "raftarium");
  emit("ui-frame-forecast", "cpu_ns", forecasting.cpu_ns(), "raftarium");
  emit("ui-frame", "cpu_ns", demo_open.cpu_ns(), "imgui-demo-open");
  emit("ui-frame", "cpu_ns", demo_folded.cpu_ns(), "imgui-demo-folded");
  emit("ui-frame", "ratio", moving.cpu_ns() / demo_open.cpu_ns(), "imgui-demo-open");
  emit("ui-frame", "ratio", moving.cpu_ns() / demo_folded.cpu_ns(), "imgui-demo-folded");
  return ok();
}

// Creates a window that shows the end of a trace.
Result<std::unique_ptr<Ours>> trace_window(const std::string& path) {
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start({}));
  auto window = std::make_unique<Ours>(std::move(session));
  RAFT_TRY(window->app().files().open_trace(path, session::AtEnd{}));
  window->app().state().faults_open = true;
  for (int i = 0; i < 3; ++i) RAFT_TRY(window->frame());
  return window;
}

// Compares the frame time for a long log with that for two short logs. The first short log has as
// many appends as the long one, so the window draws as much. The second has a single append.
Status bench_logs(const BenchEmit& emit) {
  RAFT_TRY_ASSIGN(const files::ScratchFolder scratch,
                  files::ScratchFolder::make("raftarium-bench-"));
  const std::string& folder = scratch.path();
  constexpr std::uint64_t kLong = 1000000, kShort = 1000, kAppends = 1000;
  RAFT_TRY(write_trace(folder + "/long.jsonl", kLong, kAppends));
  RAFT_TRY(write_trace(folder + "/short.jsonl", kShort, kAppends));
  RAFT_TRY(write_trace(folder + "/single.jsonl", kShort, 1));
  RAFT_TRY_ASSIGN(const auto with_long, trace_window(folder + "/long.jsonl"));
  RAFT_TRY_ASSIGN(const auto with_short, trace_window(folder + "/short.jsonl"));
  RAFT_TRY_ASSIGN(const auto with_single, trace_window(folder + "/single.jsonl"));
  Case longer{[&] { return with_long->frame(); }}, shorter{[&] { return with_short->frame(); }},
      single{[&] { return with_single->frame(); }};
  RAFT_TRY(measure({&longer, &shorter, &single}));
  emit("ui-frame-log-1000000", "cpu_ns", longer.cpu_ns(), "raftarium");
  emit("ui-frame-log-1000", "cpu_ns", shorter.cpu_ns(), "raftarium");
  emit("ui-frame-log-1000-single", "cpu_ns", single.cpu_ns(), "raftarium");
  emit("ui-frame-log-1000000", "ratio", longer.cpu_ns() / shorter.cpu_ns(), "log-1000");
  emit("ui-frame-log-1000000", "ratio", longer.cpu_ns() / single.cpu_ns(), "log-1000-single");
  return ok();
}

// Returns a window on a run in which a client has caused at least so many messages.
Result<std::unique_ptr<Ours>> sequence_window(std::uint64_t messages) {
  RAFT_TRY_ASSIGN(session::Session session,
                  session_after({"until leader any within 60", "clients 1 think=1..2"}));
  while (session.facts().back().message < messages) session.step_event();
  auto window = std::make_unique<Ours>(std::move(session));
  window->app().state().stage_view = StageView::kSequence;
  RAFT_TRY(window->frame());
  return window;
}

// Compares the sequence of a long run with that of a short one, while both play.
Status bench_messages(const BenchEmit& emit) {
  RAFT_TRY_ASSIGN(const auto many, sequence_window(100000));
  RAFT_TRY_ASSIGN(const auto few, sequence_window(1000));
  Case longer{[&] { return many->frame(); }, [&] { return many->pass(); }};
  Case shorter{[&] { return few->frame(); }, [&] { return few->pass(); }};
  RAFT_TRY(measure({&longer, &shorter}));
  emit("ui-frame-messages-100000", "cpu_ns", longer.cpu_ns(), "raftarium");
  emit("ui-frame-messages-1000", "cpu_ns", shorter.cpu_ns(), "raftarium");
  emit("ui-frame-messages-100000", "ratio", longer.cpu_ns() / shorter.cpu_ns(), "messages-1000");
  return ok();
}

// Creates a window after 10,000 writes to so many keys. n5 has missed the last hundred, and a
// client goes on working.
Result<std::unique_ptr<Ours>> keys_window(int keys) {
  constexpr int kWrites = 10000, kAtOnce = 50;
  RAFT_TRY_ASSIGN(session::Session session, session_after({"campaign n1", "until converged"}));
  for (int i = 0; i < kWrites; ++i) {
    if (i == kWrites - 2 * kAtOnce) RAFT_TRY(session.act(sim::Crash{{5}}));
    sim::Request put;
    put.key = "k" + std::to_string(kWrites + i % keys);
    put.value = std::to_string(i);
    put.via = {1};
    RAFT_TRY(session.act(put));
    if ((i + 1) % kAtOnce == 0) session.tick(sim::ticks(4));
  }
  session.tick(sim::ticks(20));
  if (session.view().nodes.front().rows->size() != static_cast<std::size_t>(keys))
    return Error{Code::kInvalidArgument, "the benchmark's writes were not all applied"};
  RAFT_TRY_ASSIGN(const scenario::Statement client,
                  scenario::parse_statement("clients 1 think=1..2", "bench"));
  RAFT_TRY(session.execute(client));
  auto window = std::make_unique<Ours>(std::move(session));
  for (int i = 0; i < kFrames; ++i) RAFT_TRY(window->frame());
  return window;
}

Status bench_keys(const BenchEmit& emit) {
  RAFT_TRY_ASSIGN(const auto with_many, keys_window(10000));
  RAFT_TRY_ASSIGN(const auto with_few, keys_window(100));
  Case many{[&] { return with_many->frame(); }, [&] { return with_many->pass(); }},
      few{[&] { return with_few->frame(); }, [&] { return with_few->pass(); }};
  RAFT_TRY(measure({&many, &few}));
  emit("ui-frame-keys-10000", "cpu_ns", many.cpu_ns(), "raftarium");
  emit("ui-frame-keys-100", "cpu_ns", few.cpu_ns(), "raftarium");
  emit("ui-frame-keys-10000", "ratio", many.cpu_ns() / few.cpu_ns(), "keys-100");
  return ok();
}

// A frame of Watch without OpenGL, up to the pixels that the system gets.
Status bench_software(const BenchEmit& emit) {
  const ImVec2 kSize{1280, 720};
  RAFT_TRY_ASSIGN(session::Session session, busy_session());
  const BenchContext context;
  ImGui::GetIO().DisplaySize = kSize;
  App app(session);
  Image image;
  Case drawing{[&]() -> Status {
    RAFT_TRY(app.prepare(kSize.x, kSize.y));
    app.frame(0);
    rasterise(*ImGui::GetDrawData(), *ImGui::GetIO().Fonts, IM_COL32_BLACK, image);
    return ok();
  }};
  RAFT_TRY(measure({&drawing}));
  emit("ui-frame-software", "cpu_ns", drawing.cpu_ns(), "raftarium");
  return ok();
}

// A frame of demo mode while five nodes serve a client: as it is built, and without OpenGL.
Status bench_class(const BenchEmit& emit) {
  const ImVec2 kSize{1280, 720};
  RAFT_TRY_ASSIGN(session::Session session,
                  session_after({"until leader any within 60", "clients 1 think=1..2"}));
  const BenchContext context;
  ImGui::GetIO().DisplaySize = kSize;
  App app(session);
  app.state().shown.open(Show::kDemo);
  Image image;
  const auto pass = [&session] { return pass_frame(session); };
  const auto frame = [&]() -> Status {
    RAFT_TRY(app.prepare(kSize.x, kSize.y));
    app.frame(0);
    return ok();
  };
  Case building{frame, pass};
  Case drawing{[&]() -> Status {
                 RAFT_TRY(frame());
                 rasterise(*ImGui::GetDrawData(), *ImGui::GetIO().Fonts, IM_COL32_BLACK, image);
                 return ok();
               },
               pass};
  RAFT_TRY(measure({&building, &drawing}));
  emit("ui-frame-class", "cpu_ns", building.cpu_ns(), "raftarium");
  emit("ui-frame-class-software", "cpu_ns", drawing.cpu_ns(), "raftarium");
  return ok();
}

}  // namespace

Status bench_frames(const BenchEmit& emit) {
  RAFT_TRY(bench_busy(emit));
  RAFT_TRY(bench_keys(emit));
  RAFT_TRY(bench_software(emit));
  RAFT_TRY(bench_class(emit));
  RAFT_TRY(bench_messages(emit));
  return bench_logs(emit);
}

}  // namespace ui
