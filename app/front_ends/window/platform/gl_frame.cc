#include "app/front_ends/window/platform/gl_frame.h"

#include <imgui_impl_opengl3.h>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/platform/opengl.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/widgets/pictures.h"

namespace ui {

GlFrame::GlFrame(App& app) : app_(app) { app_.guide().set_moves(true); }

void GlFrame::heard() { settling_.stir(); }

std::optional<double> GlFrame::rest(const Keyboard& keyboard) {
  if (app_.moving() || keyboard.waiting()) settling_.stir();
  if (!settling_.settled()) return 0;
  // A progress display, the blinking caret, the lecturer's clock and a pending tooltip each need an
  // occasional frame. Otherwise wait for input.
  constexpr double kProgress = 0.1, kCaret = 0.4;
  if (app_.state().exporting.running || app_.state().search.running) return kProgress;
  if (app_.state().dialog.on_desktop || app_.state().presenter.room) return kProgress;
  if (const PuzzleRun* puzzle = app_.puzzling().puzzle(); puzzle != nullptr && puzzle->searches())
    return kProgress;
  if (ImGui::GetIO().WantTextInput) return kCaret;
  constexpr double kClock = 1;
  if (app_.state().presenter.notes) return kClock;
  if (app_.gui().tip && ImGui::GetTime() - app_.gui().tip_since < 0.5) return kProgress;
  return std::nullopt;
}

// Replaces our picture ids (pictures.h) in the draw commands with OpenGL texture names.
void GlFrame::name_textures(const ImDrawData& data) {
  for (ImDrawList* const list : imgui::lists_of(data)) {
    for (ImDrawCmd& command : list->CmdBuffer) {
      if (const Image* const image = image_of(command))
        imgui::set_texture(command, uploaded(*image));
    }
  }
}

std::uint32_t GlFrame::uploaded(const Image& image) {
  GLuint& name = names_[&image];
  if (name != 0) return name;
  glGenTextures(1, &name);
  glBindTexture(GL_TEXTURE_2D, name);
  glTexParameteri(GL_TEXTURE_2D, GL_TEXTURE_MIN_FILTER, GL_LINEAR_MIPMAP_LINEAR);
  glTexParameteri(GL_TEXTURE_2D, GL_TEXTURE_MAG_FILTER, GL_LINEAR);
  glTexImage2D(GL_TEXTURE_2D, 0, GL_RGBA, image.width, image.height, 0, GL_RGBA, GL_UNSIGNED_BYTE,
               image.rgba.data());
  glGenerateMipmap(GL_TEXTURE_2D);
  return name;
}

Status GlFrame::draw(Keyboard& keyboard, Pointer& pointer, ImVec2 size, double seconds) {
  RAFT_TRY(app_.prepare(size.x, size.y));
  follow_atlas();
  ImGui_ImplOpenGL3_NewFrame();
  ImGui::GetIO().DisplaySize = size;
  pointer.give();
  keyboard.feed(app_.state(), ImGui::GetIO().WantTextInput, give);
  app_.frame(seconds);
  RAFT_TRY(app_.complete_frame(size.x, size.y, [this] { follow_atlas(); }));
  settling_.drawn(*ImGui::GetDrawData());
  dump_.write(app_);
  name_textures(*ImGui::GetDrawData());
  render({0, 0}, size);
  return ok();
}

void GlFrame::forget_context() {
  names_.clear();
  heard();
}

void GlFrame::follow_atlas() {
  if (atlas_ == app_.look().atlas_version()) return;
  imgui::upload_atlas();
  atlas_ = app_.look().atlas_version();
}

void GlFrame::draw_waiting(ImVec2 size, const Waiting& waiting) {
  ImGui_ImplOpenGL3_NewFrame();
  ImGui::GetIO().DisplaySize = size;
  app_.draw_waiting(waiting);
  // The name of the user's program may have characters that are not loaded yet.
  if (app_.look().waits() && app_.prepare(size.x, size.y)) {
    follow_atlas();
    app_.draw_waiting(waiting);
  }
  render({0, 0}, size);
}

void GlFrame::draw_wall() {
  const float left = ImGui::GetIO().DisplaySize.x;
  render({left, 0}, app_.state().presenter.size);
}

// Renders the part of the frame that belongs to one window.
void GlFrame::render(ImVec2 from, ImVec2 size) {
  ImDrawData& data = *ImGui::GetDrawData();
  data.DisplayPos = from;
  data.DisplaySize = size;
  glViewport(0, 0, static_cast<int>(size.x), static_cast<int>(size.y));
  const auto part = [](std::uint8_t value) { return static_cast<float>(value) / 255.0f; };
  const bool second = from.x > 0;
  const scene::Theme& theme = second ? scene::projector_theme() : *app_.state().theme;
  glClearColor(part(theme.canvas.r), part(theme.canvas.g), part(theme.canvas.b), 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(&data);
}

}  // namespace ui
