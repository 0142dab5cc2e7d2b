// Runs ffmpeg as a child process that reads pictures from a pipe and writes a film.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

#include "raft/result.h"

namespace exporter {

class Encoder {
 public:
  struct Film {
    int width = 0, height = 0;
    std::uint64_t fps = 25;
    bool gif = false;
    std::uint64_t frames = 0;
    std::string chapters{};  // the path of a file in ffmpeg's metadata format; empty: none
  };
  // Starts ffmpeg, which writes `path` itself. Errors: kIo, also if it is not installed.
  static Result<Encoder> start(const Film& film, const std::string& path);
  Encoder(Encoder&& other) noexcept;
  Encoder& operator=(Encoder&&) = delete;
  // Kills ffmpeg if it still runs.
  ~Encoder();

  // Writes one frame. Each pixel has blue, green, red and an unused byte.
  Status write(const unsigned char* pixels, std::size_t size);
  // Ends the input, and waits until the film is written.
  Status finish();

 private:
  Encoder() = default;
  Error failed() const;

  pid_t child_ = -1;
  int pipe_ = -1;      // ffmpeg's standard input
  int messages_ = -1;  // a temporary file with ffmpeg's error messages
};

}  // namespace exporter
