#include "app/front_ends/window/widgets/pictures.h"

#include <utility>

#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/support/files/image.h"

namespace ui {

Result<Image> read_picture(const std::string& path) {
  RAFT_TRY_ASSIGN(files::Pixels pixels, files::read_pixels(path));
  return Image{pixels.width, pixels.height, std::move(pixels.rgba)};
}

const Pictures::Shown& Pictures::find(const std::string& path) {
  std::error_code none;
  const auto written = std::filesystem::last_write_time(path, none);
  Entry& entry = entries_[path];
  const bool known = entry.shown.image != nullptr ||
                     (!entry.shown.problem.empty() && entry.language == words::language());
  if (known && entry.written == written) return entry.shown;
  entry.written = written;
  entry.language = words::language();
  auto image = read_picture(path);
  if (image) {
    images_.push_back(std::make_unique<const Image>(*std::move(image)));
    entry.shown = {images_.back().get(), ""};
  } else {
    entry.shown = {nullptr, image.error().message};
  }
  return entry.shown;
}

ImTextureID texture_of(const Image& image) {
  return imgui::texture_id(reinterpret_cast<std::uintptr_t>(&image));
}

ImTextureID texture_of(const scene::SharedImage& image) {
  struct Texture {
    Image copy{};
    int frame = 0;  // in which it was last drawn
  };
  static std::map<std::weak_ptr<const files::Image>, Texture, std::owner_less<>> textures;
  Texture& texture = textures[image];
  texture.frame = ImGui::GetFrameCount();
  if (!texture.copy.rgba.empty()) return texture_of(texture.copy);
  // An emptied copy stays, so that no other image gets its address as an id.
  for (auto& [original, other] : textures) {
    if (original.expired() && other.frame != texture.frame) other.copy = {};
  }
  texture.copy = {image->pixels.width, image->pixels.height, image->pixels.rgba};
  return texture_of(texture.copy);
}

const Image* image_of(const ImDrawCmd& command) {
  if (command.UserCallback != nullptr) return nullptr;
  // NOLINTNEXTLINE(performance-no-int-to-ptr): ImGui knows textures as numbers
  return reinterpret_cast<const Image*>(imgui::texture_of(command));
}

}  // namespace ui
