#include "app/front_ends/window/platform/gl_renderer.h"

#include <imgui_impl_opengl3.h>

#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/widgets/pictures.h"
#include "app/support/os/opengl.h"

namespace ui {

void GlRenderer::begin_frame() { ImGui_ImplOpenGL3_NewFrame(); }
void GlRenderer::take_atlas() { imgui::upload_atlas(); }

void GlRenderer::take_pictures(const ImDrawData& data) {
  for (ImDrawList* const list : imgui::lists_of(data)) {
    for (ImDrawCmd& command : list->CmdBuffer) {
      if (const Image* const image = image_of(command))
        imgui::set_texture(command, uploaded(*image));
    }
  }
}

std::uint32_t GlRenderer::uploaded(const Image& image) {
  GLuint& name = names_[&image];
  if (name != 0) return name;
  for (auto& [other, texture] : names_) {
    if (texture == 0 || !other->rgba.empty()) continue;
    glDeleteTextures(1, &texture);
    texture = 0;
  }
  glGenTextures(1, &name);
  glBindTexture(GL_TEXTURE_2D, name);
  glTexParameteri(GL_TEXTURE_2D, GL_TEXTURE_MIN_FILTER, GL_LINEAR_MIPMAP_LINEAR);
  glTexParameteri(GL_TEXTURE_2D, GL_TEXTURE_MAG_FILTER, GL_LINEAR);
  glTexImage2D(GL_TEXTURE_2D, 0, GL_RGBA, image.width, image.height, 0, GL_RGBA, GL_UNSIGNED_BYTE,
               image.rgba.data());
  glGenerateMipmap(GL_TEXTURE_2D);
  return name;
}

void GlRenderer::render(ImDrawData& data, scene::Color background) {
  glViewport(0, 0, static_cast<int>(data.DisplaySize.x), static_cast<int>(data.DisplaySize.y));
  const auto part = [](std::uint8_t value) { return static_cast<float>(value) / 255.0F; };
  glClearColor(part(background.r), part(background.g), part(background.b), 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(&data);
}

}  // namespace ui
