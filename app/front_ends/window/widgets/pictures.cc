#include "app/front_ends/window/widgets/pictures.h"

#include <stb/stb_image.h>

#include <utility>

#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/window.h"
#include "app/support/files/whole_file.h"

namespace ui {

Result<Image> read_picture(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string bytes, files::read_file(path, kMaxPictureBytes));
  const auto* data = reinterpret_cast<const stbi_uc*>(bytes.data());
  const int size = static_cast<int>(bytes.size());
  Image image;
  int channels = 0;
  // Read the header first, so that a picture that is too large is never decoded.
  if (stbi_info_from_memory(data, size, &image.width, &image.height, &channels) == 0) {
    return Error{Code::kCorruption, path + ": is not a PNG or JPEG picture"};
  }
  if (image.width > kMaxPictureSide || image.height > kMaxPictureSide) {
    return Error{Code::kInvalidArgument, path + ": has " + std::to_string(image.width) + "x" +
                                             std::to_string(image.height) +
                                             " pixels; a picture may have " +
                                             std::to_string(kMaxPictureSide) + " each way"};
  }
  stbi_uc* pixels = stbi_load_from_memory(data, size, &image.width, &image.height, &channels, 4);
  if (pixels == nullptr) return Error{Code::kCorruption, path + ": the picture is damaged"};
  image.rgba.assign(pixels, pixels + 4 * static_cast<std::size_t>(image.width) *
                                         static_cast<std::size_t>(image.height));
  stbi_image_free(pixels);
  return image;
}

Status check_picture(const std::string& path) {
  const auto picture = read_picture(path);
  return picture ? ok() : Status(picture.error());
}

const Pictures::Shown& Pictures::find(const std::string& path) {
  std::error_code none;
  const auto written = std::filesystem::last_write_time(path, none);
  Entry& entry = entries_[path];
  const bool known = entry.shown.image != nullptr || !entry.shown.problem.empty();
  if (known && entry.written == written) return entry.shown;
  entry.written = written;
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

const Image* image_of(const ImDrawCmd& command) {
  if (command.UserCallback != nullptr) return nullptr;
  // NOLINTNEXTLINE(performance-no-int-to-ptr): ImGui knows textures as numbers
  return reinterpret_cast<const Image*>(imgui::texture_of(command));
}

}  // namespace ui
