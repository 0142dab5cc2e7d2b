// Reads PNG, JPEG, GIF and BMP files. Display lists and their back ends share the result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace files {

inline constexpr std::size_t kMostImageBytes = 8U << 20U;
inline constexpr int kMostImageSide = 4096;  // pixels

// The code of the error for a file in any other format. Its message says how to convert the file.
inline constexpr Code kOtherPictureFormat = Code::kVersion;

// Returns "png", "jpeg", "gif" or "bmp". Only the content counts; `name` is for the error.
Result<std::string_view> picture_format(std::string_view bytes, const std::string& name);

struct Pixels {
  int width = 0, height = 0;
  std::vector<std::uint8_t> rgba{};  // the top row comes first
};
// Turns a photo upright, if its camera has noted how it was held. Errors name the file: it is
// missing, has another format, is damaged, or is too large.
Result<Pixels> read_pixels(const std::string& path);

// A picture for slides. It is opaque, on white, and at most 2560 pixels each way.
struct Image {
  Pixels pixels{};
  std::string bytes{};  // the same picture as a file, without the camera's notes
  bool jpeg = false;    // otherwise `bytes` is a PNG file
};
// Files with equal content give the same object, for as long as somebody keeps it. Errors: those of
// read_pixels().
Result<std::shared_ptr<const Image>> read_image(const std::string& path);

// Returns the image, or else a coarser one, whose file has at most this many bytes.
std::shared_ptr<const Image> image_within(const std::shared_ptr<const Image>& image,
                                          std::size_t most_bytes);

}  // namespace files
