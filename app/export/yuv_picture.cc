#include "app/export/yuv_picture.h"

#include <algorithm>
#include <cstring>

namespace exporter {
namespace {

constexpr std::size_t kPixelBytes = 4;
// Two rows are compared in pieces of this many pixels.
constexpr std::size_t kPiecePixels = 64;

// The factors are those of BT.709 for the range 16 to 235, times 65536.
unsigned char luma_of(const unsigned char* pixel) {
  return static_cast<unsigned char>(
      (4064 * pixel[0] + 40254 * pixel[1] + 11966 * pixel[2] + (16 << 16) + (1 << 15)) >> 16);
}

// `weighted` is a sum over four pixels.
unsigned char chroma_of(int weighted) {
  return static_cast<unsigned char>((weighted + (128 << 18) + (1 << 17)) >> 18);
}

}  // namespace

std::string_view YuvPicture::convert(const unsigned char* pixels, std::size_t width,
                                     std::size_t height) {
  const std::size_t wide = width + width % 2, high = height + height % 2;
  const bool first = before_.empty();
  before_.resize(kPixelBytes * width * height);
  planes_.resize(wide * high * 3 / 2);
  unsigned char* const luma = planes_.data();
  unsigned char* const blue = luma + wide * high;
  unsigned char* const red = blue + wide * high / 4;
  const auto renew = [&](std::size_t pixel, std::size_t count) {
    const std::size_t at = kPixelBytes * pixel, bytes = kPixelBytes * count;
    if (!first && std::memcmp(pixels + at, &before_[at], bytes) == 0) return false;
    std::memcpy(&before_[at], pixels + at, bytes);
    return true;
  };
  for (std::size_t y = 0; y < height; y += 2) {
    const std::size_t upper = y * width, lower = std::min(y + 1, height - 1) * width;
    for (std::size_t from = 0; from < width; from += kPiecePixels) {
      const std::size_t count = std::min(kPiecePixels, width - from);
      const bool upper_is_new = renew(upper + from, count);
      if (!renew(lower + from, count) && !upper_is_new) continue;
      for (std::size_t x = from; x < from + count; x += 2) {
        const std::size_t next = std::min(x + 1, width - 1);
        const unsigned char *a = pixels + kPixelBytes * (upper + x),
                            *b = pixels + kPixelBytes * (upper + next),
                            *c = pixels + kPixelBytes * (lower + x),
                            *d = pixels + kPixelBytes * (lower + next);
        luma[y * wide + x] = luma_of(a);
        luma[y * wide + x + 1] = luma_of(b);
        luma[(y + 1) * wide + x] = luma_of(c);
        luma[(y + 1) * wide + x + 1] = luma_of(d);
        const auto sum = [&](std::size_t i) { return a[i] + b[i] + c[i] + d[i]; };
        const std::size_t place = y * wide / 4 + x / 2;
        blue[place] = chroma_of(28784 * sum(0) - 22188 * sum(1) - 6596 * sum(2));
        red[place] = chroma_of(-2639 * sum(0) - 26145 * sum(1) + 28784 * sum(2));
      }
    }
  }
  return {reinterpret_cast<const char*>(planes_.data()), planes_.size()};
}

}  // namespace exporter
