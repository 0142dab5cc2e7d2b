// Measures the time until the first frame appears, compared with an empty ImGui window of the same
// size.
#include <GLFW/glfw3.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <vector>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/platform/glfw_platform.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/window.h"
#include "app/support/os/opengl.h"

namespace ui {
namespace {

constexpr int kBenchWidth = 1600, kBenchHeight = 900, kWindowRounds = 7;

using ShowFrame = std::function<void()>;

// Opens a window, and returns the seconds until its first frame appears. `content` builds that
// frame, and calls its argument to show it.
Result<double> first_picture(Status (*content)(const ShowFrame& show)) {
  const auto start = std::chrono::steady_clock::now();
  if (glfwInit() == GLFW_FALSE)
    return Error{Code::kUnavailable, "cannot open a window, because there is no display"};
  struct Ended {
    ~Ended() { glfwTerminate(); }
  } const ended;
  RAFT_TRY_ASSIGN(GLFWwindow* const window, open_gl_window(kBenchWidth, kBenchHeight));
  const imgui::Context context;
  imgui::configure();
  ImGui::GetIO().DisplaySize = pixels_of(window);
  ImGui_ImplOpenGL3_Init("#version 330 core");
  double seconds = 0;
  const Status done = content([&] {
    glClear(GL_COLOR_BUFFER_BIT);
    ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
    glfwSwapBuffers(window);
    glFinish();
    seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
  });
  ImGui_ImplOpenGL3_Shutdown();
  glfwDestroyWindow(window);
  if (!done) return done.error();
  return seconds;
}

Status empty_window(const ShowFrame& show) {
  ImGui_ImplOpenGL3_NewFrame();
  ImGui::NewFrame();
  ImGui::Render();
  show();
  return ok();
}

// Does the same work as a real start: creates a session, loads the fonts and shows the first frame.
Status whole_window(const ShowFrame& show) {
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start({}));
  App app(session);
  app.begin_first_start();
  RAFT_TRY(app.prepare(kBenchWidth, kBenchHeight));
  ImGui_ImplOpenGL3_NewFrame();
  app.frame(1.0 / 60);
  show();
  return ok();
}

}  // namespace

Status bench_window(const BenchEmit& emit) {
  std::vector<double> ours, empty;
  for (int round = 0; round <= kWindowRounds; ++round) {
    RAFT_TRY_ASSIGN(const double b, first_picture(empty_window));
    RAFT_TRY_ASSIGN(const double a, first_picture(whole_window));
    if (round == 0) continue;  // the first round loads drivers and files
    ours.push_back(a);
    empty.push_back(b);
  }
  const auto median = [](std::vector<double> values) {
    std::sort(values.begin(), values.end());
    return values[values.size() / 2];
  };
  const double a = median(ours), b = median(empty);
  emit("ui-first-picture", "ns", a * 1e9, "raftarium");
  emit("ui-first-picture", "ns", b * 1e9, "empty-window");
  emit("ui-first-picture", "ratio", a / b, "empty-window");
  return ok();
}

}  // namespace ui
