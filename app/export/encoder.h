// Runs ffmpeg as a child process that reads pictures from a pipe and writes a film. Destroying
// the encoder kills ffmpeg.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/export/yuv_picture.h"
#include "app/support/files/new_file.h"
#include "app/support/os/process.h"
#include "raft/result.h"

namespace exporter {

class Encoder {
 public:
  struct Film {
    int width = 0, height = 0;
    std::uint64_t fps = 25;
    bool gif = false;
    std::uint64_t frames = 0;
    bool skips_frames = false;  // a frame that looks like the one before may be left out
    // A GIF takes its colours from so many pictures, which are written before its first frame.
    std::uint64_t samples = 0;
    std::string chapters{};  // the path of a file in ffmpeg's metadata format; empty: none
  };
  // Starts ffmpeg. Only finish() replaces `path`. Errors: kIo, also if it is not installed.
  static Result<Encoder> start(const Film& film, const std::string& path);

  // Writes the picture that stays from this frame until the next one that is written. Each pixel
  // has blue, green, red and an unused byte.
  Status write(std::uint64_t frame, const unsigned char* pixels);
  // True if the frame must be written, although it looks like the `last` one that was.
  static bool needs_frame(const Film& film, std::uint64_t frame, std::uint64_t last);
  // Ends the input, and waits until the film is written.
  Status finish();

 private:
  Encoder(files::NewFile file, os::Process ffmpeg, Film film);
  // Waits a little, and keeps what ffmpeg has said. Returns false once it says no more.
  bool listen(bool sends);
  Error failed();
  Status send(std::string_view bytes);

  files::NewFile file_;
  os::Process ffmpeg_;
  Film film_;
  YuvPicture yuv_;
  std::string unsent_;    // the header of the stream, until the first frame
  std::string messages_;  // the beginning of its error messages
};

}  // namespace exporter
