// Measures the time until the first frame appears, compared with an empty ImGui window of the same
// size.
#include <GLFW/glfw3.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <chrono>
#include <vector>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/platform/glfw_platform.h"
#include "app/front_ends/window/platform/imgui_versions.h"
#include "app/front_ends/window/platform/opengl.h"
#include "app/front_ends/window/window.h"

namespace ui {
namespace {

constexpr int kBenchWidth = 1600, kBenchHeight = 900, kWindowRounds = 7;

// Opens a window, draws one frame, and returns the seconds that took. `prepare` creates the
// content, and `frame` draws it.
template <class Prepare, class Frame>
Result<double> first_picture(Prepare prepare, Frame frame) {
  const auto start = std::chrono::steady_clock::now();
  if (glfwInit() == GLFW_FALSE)
    return Error{Code::kUnavailable, "no display, so that no window can be opened"};
  struct Ended {
    ~Ended() { glfwTerminate(); }
  } const ended;
  RAFT_TRY_ASSIGN(GLFWwindow* const window, open_gl_window(kBenchWidth, kBenchHeight));
  ImGuiContext* context = ImGui::CreateContext();
  imgui::configure();
  ImGui::GetIO().DisplaySize = pixels_of(window);
  ImGui_ImplOpenGL3_Init("#version 330 core");
  double seconds = 0;
  Status done = ok();
  {
    auto made = prepare();
    done = frame(made);
    if (done) {
      glClear(GL_COLOR_BUFFER_BIT);
      ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
      glfwSwapBuffers(window);
      glFinish();
      seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    }
  }
  ImGui_ImplOpenGL3_Shutdown();
  ImGui::DestroyContext(context);
  glfwDestroyWindow(window);
  if (!done) return done.error();
  return seconds;
}

Result<double> empty_window() {
  return first_picture([] { return 0; },
                       [](int) -> Status {
                         ImGui_ImplOpenGL3_NewFrame();
                         ImGui::NewFrame();
                         ImGui::Render();
                         return ok();
                       });
}

// Does the same work as a real start: creates a session, loads the fonts and shows the first frame.
Result<double> whole_window() {
  struct Made {
    std::unique_ptr<session::Session> session;
    std::unique_ptr<App> app;
  };
  return first_picture(
      [] {
        Made made;
        auto started = session::Session::start({});
        if (!started) return made;
        made.session = std::make_unique<session::Session>(*std::move(started));
        made.app = std::make_unique<App>(*made.session);
        made.app->begin_first_start();
        return made;
      },
      [](Made& made) -> Status {
        if (made.app == nullptr) return Error{Code::kUnavailable, "no session could be started"};
        RAFT_TRY(made.app->prepare(kBenchWidth, kBenchHeight));
        ImGui_ImplOpenGL3_NewFrame();
        made.app->frame(1.0 / 60);
        return ok();
      });
}

}  // namespace

Status bench_window(const BenchEmit& emit) {
  std::vector<double> ours, empty;
  for (int round = 0; round <= kWindowRounds; ++round) {
    RAFT_TRY_ASSIGN(const double b, empty_window());
    RAFT_TRY_ASSIGN(const double a, whole_window());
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
