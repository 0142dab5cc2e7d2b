#include "app/support/files/image.h"

#include <stb/stb_image.h>
#include <stb/stb_image_write.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"

namespace files {
namespace {

std::size_t pixel_offset(const Pixels& pixels, int x, int y) {
  return 4 * (static_cast<std::size_t>(y) * static_cast<std::size_t>(pixels.width) +
              static_cast<std::size_t>(x));
}

Pixels empty_pixels(int width, int height) {
  Pixels pixels{width, height};
  pixels.rgba.resize(pixel_offset(pixels, 0, height));
  return pixels;
}

bool is_jpeg(std::string_view bytes) { return bytes.starts_with("\xFF\xD8"); }

// Returns 0 for a number beyond the end.
std::size_t number_in(std::string_view bytes, std::size_t at, std::size_t size, bool low_first) {
  if (at > bytes.size() || size > bytes.size() - at) return 0;
  std::size_t number = 0;
  for (std::size_t i = 0; i < size; ++i)
    number = number << 8U | static_cast<unsigned char>(bytes[at + (low_first ? size - 1 - i : i)]);
  return number;
}

// Returns the Exif tag "Orientation" of a JPEG file. 1 is upright.
std::size_t orientation_of(std::string_view jpeg) {
  constexpr std::size_t kTag = 0x112, kEntryBytes = 12, kBeforeTiff = 10;
  for (std::size_t at = 2; at + kBeforeTiff < jpeg.size() && jpeg[at] == '\xFF';
       at += 2 + number_in(jpeg, at + 2, 2, false)) {
    if (jpeg[at + 1] != '\xE1' || jpeg.substr(at + 4, 4) != "Exif") continue;
    const std::string_view tiff = jpeg.substr(at + kBeforeTiff);
    const bool low_first = tiff.starts_with("II");
    const std::size_t table = number_in(tiff, 4, 4, low_first);
    for (std::size_t i = 0; i < number_in(tiff, table, 2, low_first); ++i) {
      const std::size_t entry = table + 2 + i * kEntryBytes;
      if (number_in(tiff, entry, 2, low_first) == kTag)
        return number_in(tiff, entry + 8, 2, low_first);
    }
    break;
  }
  return 1;
}

Pixels upright(Pixels stored, std::size_t orientation) {
  if (orientation < 2 || orientation > 8) return stored;
  const bool swaps = orientation > 4, mirrors = orientation % 4 >= 2;
  const bool flips = orientation % 4 == 3 || orientation % 4 == 0;
  Pixels out = swaps ? empty_pixels(stored.height, stored.width) : stored;
  for (int y = 0; y < out.height; ++y) {
    for (int x = 0; x < out.width; ++x) {
      int column = mirrors ? out.width - 1 - x : x, row = flips ? out.height - 1 - y : y;
      if (swaps) std::swap(column, row);
      std::copy_n(&stored.rgba[pixel_offset(stored, column, row)], 4,
                  &out.rgba[pixel_offset(out, x, y)]);
    }
  }
  return out;
}

Result<Pixels> decode_pixels(const std::string& bytes, const std::string& path) {
  // A system's stb has more decoders, and a stranger's file must not reach them. None of them takes
  // a file that begins like one of our formats.
  RAFT_TRY(picture_format(bytes, path));
  const Error damaged{Code::kCorruption, path + ": the picture is damaged"};
  const auto* data = reinterpret_cast<const stbi_uc*>(bytes.data());
  const int size = static_cast<int>(bytes.size());
  Pixels out;
  int channels = 0;
  // Read the header first, so that a picture that is too large is never decoded.
  if (stbi_info_from_memory(data, size, &out.width, &out.height, &channels) == 0 ||
      out.width == 0 || out.height == 0)
    return damaged;
  if (out.width > kMostImageSide || out.height > kMostImageSide) {
    return Error{Code::kInvalidArgument,
                 path + ": has " + std::to_string(out.width) + "x" + std::to_string(out.height) +
                     " pixels; a picture may have " + std::to_string(kMostImageSide) + " each way"};
  }
  stbi_uc* pixels = stbi_load_from_memory(data, size, &out.width, &out.height, &channels, 4);
  if (pixels == nullptr) return damaged;
  out.rgba.assign(pixels, pixels + pixel_offset(out, 0, out.height));
  stbi_image_free(pixels);
  return upright(std::move(out), is_jpeg(bytes) ? orientation_of(bytes) : 1);
}

// Black lines on a clear ground would vanish in a dark theme.
void lay_on_white(Pixels& pixels) {
  std::uint8_t* const end = pixels.rgba.data() + pixels.rgba.size();
  for (std::uint8_t* pixel = pixels.rgba.data(); pixel != end; pixel += 4) {
    for (int i = 0; i < 3 && pixel[3] != 255; ++i)
      pixel[i] = static_cast<std::uint8_t>(255 - (255 - pixel[i]) * pixel[3] / 255);
    pixel[3] = 255;
  }
}

Pixels halved(const Pixels& large) {
  Pixels out = empty_pixels((large.width + 1) / 2, (large.height + 1) / 2);
  std::uint8_t* to = out.rgba.data();
  for (int y = 0; y < large.height; y += 2) {
    for (int x = 0; x < large.width; x += 2) {
      const std::uint8_t* above = &large.rgba[pixel_offset(large, x, y)];
      const std::uint8_t* below =
          &large.rgba[pixel_offset(large, x, std::min(y + 1, large.height - 1))];
      const int right = x + 1 < large.width ? 4 : 0;
      for (int i = 0; i < 4; ++i)
        *to++ = static_cast<std::uint8_t>(
            (above[i] + above[i + right] + below[i] + below[i + right]) / 4);
    }
  }
  return out;
}

// A `jpeg_quality` of 0 gives a PNG file.
std::shared_ptr<const Image> encode_image(Pixels pixels, int jpeg_quality) {
  const auto append = [](void* text, void* data, int size) {
    static_cast<std::string*>(text)->append(static_cast<const char*>(data),
                                            static_cast<std::size_t>(size));
  };
  std::string bytes;
  if (jpeg_quality > 0) {
    stbi_write_jpg_to_func(append, &bytes, pixels.width, pixels.height, 4, pixels.rgba.data(),
                           jpeg_quality);
  } else {
    // The setting is global, and screenshots change it. This filter is quick, and suits drawings.
    stbi_write_force_png_filter = 1;
    stbi_write_png_to_func(append, &bytes, pixels.width, pixels.height, 4, pixels.rgba.data(), 0);
  }
  return std::make_shared<const Image>(
      Image{std::move(pixels), std::move(bytes), jpeg_quality > 0});
}

}  // namespace

Result<std::string_view> picture_format(std::string_view bytes, const std::string& name) {
  if (bytes.starts_with("\x89PNG")) return std::string_view("png");
  if (is_jpeg(bytes)) return std::string_view("jpeg");
  if (bytes.starts_with("GIF8")) return std::string_view("gif");
  if (bytes.starts_with("BM")) return std::string_view("bmp");
  return Error{kOtherPictureFormat, words::tr("{1} is not a PNG, JPEG, GIF or BMP picture. Open it "
                                              "in a picture editor, and export it as PNG",
                                              name)};
}

Result<Pixels> read_pixels(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string bytes, read_file(path, kMostImageBytes));
  return decode_pixels(bytes, path);
}

Result<std::shared_ptr<const Image>> read_image(const std::string& path) {
  constexpr int kMostShownSide = 2560, kFineQuality = 90;
  static std::vector<std::pair<std::string, std::weak_ptr<const Image>>> by_content;
  RAFT_TRY_ASSIGN(std::string bytes, read_file(path, kMostImageBytes));
  std::erase_if(by_content, [](const auto& known) { return known.second.expired(); });
  for (const auto& [content, known] : by_content) {
    if (content == bytes) return known.lock();
  }
  RAFT_TRY_ASSIGN(Pixels pixels, decode_pixels(bytes, path));
  lay_on_white(pixels);
  if (std::max(pixels.width, pixels.height) > kMostShownSide) pixels = halved(pixels);
  std::shared_ptr<const Image> image =
      encode_image(std::move(pixels), is_jpeg(bytes) ? kFineQuality : 0);
  by_content.emplace_back(std::move(bytes), image);
  return image;
}

std::shared_ptr<const Image> image_within(const std::shared_ptr<const Image>& image,
                                          std::size_t most_bytes) {
  constexpr int kCoarseQuality = 75;
  if (image->bytes.size() <= most_bytes) return image;
  std::shared_ptr<const Image> coarse = encode_image(image->pixels, kCoarseQuality);
  while (coarse->bytes.size() > most_bytes && coarse->pixels.rgba.size() > 4)
    coarse = encode_image(halved(coarse->pixels), kCoarseQuality);
  return coarse;
}

}  // namespace files
