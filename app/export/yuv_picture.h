// A frame in the colours of an MP4: brightness for each pixel, and two colour values for each four,
// by BT.709. ffmpeg could convert the frames itself, but it would not skip what has not changed.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace exporter {

class YuvPicture {
 public:
  // Each pixel has blue, green, red and an unused byte. An odd width or height grows by one.
  // Returns the three planes, which are valid until the next call. REQUIRES: the size is the same
  // in each call.
  std::string_view convert(const unsigned char* pixels, std::size_t width, std::size_t height);

 private:
  std::vector<unsigned char> before_;
  std::vector<unsigned char> planes_;
};

}  // namespace exporter
