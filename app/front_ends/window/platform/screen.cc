#include "app/front_ends/window/platform/screen.h"

#include <GLFW/glfw3.h>
#include <imgui_impl_opengl3.h>

#include <cstdlib>
#include <optional>
#include <string_view>

#include "app/front_ends/window/platform/gl_renderer.h"
#include "app/front_ends/window/platform/glfw_platform.h"
#include "app/front_ends/window/widgets/rasteriser.h"
#include "app/support/os/opengl.h"
#include "app/support/os/window.h"

namespace ui {
namespace {

class GlScreen final : public Screen {
 public:
  explicit GlScreen(GLFWwindow* first) : Screen(first) {}
  GlScreen(const GlScreen&) = delete;
  GlScreen& operator=(const GlScreen&) = delete;
  GlScreen(GlScreen&&) = delete;
  GlScreen& operator=(GlScreen&&) = delete;
  ~GlScreen() override { ImGui_ImplOpenGL3_Shutdown(); }

  Renderer& renderer() override { return renderer_; }
  void show() override { glfwSwapBuffers(window()); }
  bool wait_for_refresh(bool wanted) override {
    glfwSwapInterval(wanted ? 1 : 0);
    return wanted;
  }

  GLFWwindow* open_second(int width, int height) override {
    GLFWwindow* const second = glfwCreateWindow(width, height, "Raftarium", nullptr, window());
    if (second == nullptr) return nullptr;
    // If this window waited for the screen, covering it would stop the first window too.
    glfwMakeContextCurrent(second);
    glfwSwapInterval(0);
    glfwMakeContextCurrent(window());
    return second;
  }

  void show_in_second(GLFWwindow* second, const std::function<void()>& render,
                      bool frozen) override {
    // The first context may have uploaded textures, and has not swapped if its window is minimised.
    glFlush();
    glfwMakeContextCurrent(second);
    if (frozen) {
      show_frozen(second, render);
    } else {
      glDeleteRenderbuffers(1, &frozen_);
      frozen_ = 0;
      render();
    }
    glfwSwapBuffers(second);
    glfwMakeContextCurrent(window());
  }

 private:
  void show_frozen(GLFWwindow* second, const std::function<void()>& render) {
    int width = 0, height = 0;
    glfwGetFramebufferSize(second, &width, &height);
    const bool first = frozen_ == 0;
    if (first) {
      glGenRenderbuffers(1, &frozen_);
      glBindRenderbuffer(GL_RENDERBUFFER, frozen_);
      glRenderbufferStorage(GL_RENDERBUFFER, GL_RGBA8, width, height);
    }
    // A framebuffer belongs to its window's context, so it is not kept.
    GLuint buffer = 0;
    glGenFramebuffers(1, &buffer);
    glBindFramebuffer(GL_FRAMEBUFFER, buffer);
    glFramebufferRenderbuffer(GL_FRAMEBUFFER, GL_COLOR_ATTACHMENT0, GL_RENDERBUFFER, frozen_);
    if (first) render();
    glBindFramebuffer(GL_DRAW_FRAMEBUFFER, 0);
    glBlitFramebuffer(0, 0, width, height, 0, 0, width, height, GL_COLOR_BUFFER_BIT, GL_NEAREST);
    glDeleteFramebuffers(1, &buffer);
  }

  GlRenderer renderer_;
  GLuint frozen_ = 0;  // the renderbuffer with the frozen picture
};

class SoftwareRenderer final : public Renderer {
 public:
  void render(ImDrawData& data, scene::Color background) override {
    rasterise(data, *ImGui::GetIO().Fonts, IM_COL32(background.r, background.g, background.b, 255),
              image_);
  }
  Image& image() { return image_; }
  void show_in(GLFWwindow* window) {
    os::show_pixels(window, image_.rgba, image_.width, image_.height);
  }

 private:
  Image image_;
};

class SoftwareScreen final : public Screen {
 public:
  explicit SoftwareScreen(GLFWwindow* first) : Screen(first) {
    ImGui::GetIO().BackendFlags |= ImGuiBackendFlags_RendererHasVtxOffset;
  }

  Renderer& renderer() override { return renderer_; }
  void show() override { renderer_.show_in(window()); }
  bool wait_for_refresh(bool /*wanted*/) override { return false; }
  GLFWwindow* open_second(int width, int height) override {
    return glfwCreateWindow(width, height, "Raftarium", nullptr, nullptr);
  }
  void show_in_second(GLFWwindow* second, const std::function<void()>& render,
                      bool frozen) override {
    if (frozen && frozen_) {
      renderer_.image() = *frozen_;
    } else {
      render();
      frozen_ = frozen ? std::optional(renderer_.image()) : std::nullopt;
    }
    renderer_.show_in(second);
  }

 private:
  SoftwareRenderer renderer_;
  std::optional<Image> frozen_;
};

Result<std::unique_ptr<Screen>> open_with_opengl(int width, int height) {
  RAFT_TRY_ASSIGN(GLFWwindow* const window, open_gl_window(width, height));
  if (ImGui_ImplOpenGL3_Init("#version 330 core"))
    return std::unique_ptr<Screen>(std::make_unique<GlScreen>(window));
  glfwDestroyWindow(window);
  return Error{Code::kUnavailable, "OpenGL 3.3 cannot be loaded"};
}

}  // namespace

Screen::~Screen() { glfwDestroyWindow(window_); }

Result<std::unique_ptr<Screen>> Screen::open(int width, int height) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing sets it
  const char* const wish = std::getenv("RAFTARIUM_DRAWING");
  if (wish == nullptr || std::string_view(wish) != "software" || !os::can_show_pixels()) {
    Result<std::unique_ptr<Screen>> screen = open_with_opengl(width, height);
    if (screen || !os::can_show_pixels()) return screen;
  }
  glfwDefaultWindowHints();
  glfwWindowHint(GLFW_CLIENT_API, GLFW_NO_API);
  GLFWwindow* const window = glfwCreateWindow(width, height, "Raftarium", nullptr, nullptr);
  if (window == nullptr) return Error{Code::kUnavailable, "cannot open a window: " + glfw_error()};
  return std::unique_ptr<Screen>(std::make_unique<SoftwareScreen>(window));
}

}  // namespace ui
