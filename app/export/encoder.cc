#include "app/export/encoder.h"

#include <utility>
#include <vector>
#include "app/export/ffmpeg_features.h"
#include "app/support/characters/shortened.h"

namespace exporter {
namespace {

void add_little_endian(std::string& bytes, std::uint64_t number, int count) {
  for (int i = 0; i < count; ++i) bytes += static_cast<char>(number >> (8 * i));
}

// The pictures go to ffmpeg in an IVF stream, the simplest format in which each has its own time.
std::string stream_header(const Encoder::Film& film) {
  constexpr std::uint64_t kHeaderBytes = 32;
  std::string bytes = "DKIF";
  add_little_endian(bytes, 0, 2);  // the version
  add_little_endian(bytes, kHeaderBytes, 2);
  bytes.append(film.gif ? "BGR\0" : "I420", 4);
  for (const int side : {film.width, film.height})
    add_little_endian(bytes, static_cast<std::uint64_t>(film.gif ? side : side + side % 2), 2);
  add_little_endian(bytes, film.fps, 4);
  add_little_endian(bytes, 1, 4);
  add_little_endian(bytes, film.samples + film.frames, 8);
  return bytes;
}

std::vector<std::string> words_of(const Encoder::Film& film, const FfmpegFeatures& features,
                                  const std::string& path) {
  // Without -xerror, ffmpeg exits with 0 although a full disk has cut the film.
  std::vector<std::string> words = {"ffmpeg", "-hide_banner", "-loglevel",
                                    "error",  "-xerror",      "-y"};
  const auto add = [&](std::initializer_list<const char*> more) {
    words.insert(words.end(), more.begin(), more.end());
  };
  add({"-f", "ivf", "-c:v", "rawvideo", "-i", "pipe:0"});
  if (!film.chapters.empty()) {
    const std::string chapters = "file:" + film.chapters;
    add({"-f", "ffmetadata", "-i", chapters.c_str(), "-map_metadata", "1", "-map_chapters", "1"});
  }
  const std::string time_base = "1:" + std::to_string(film.fps);
  add({features.fps_mode ? "-fps_mode" : "-vsync", "passthrough"});
  add({"-enc_time_base", time_base.c_str()});
  if (film.gif) {
    // With one palette, a frame holds only what has changed. The samples give that palette, so
    // ffmpeg need not keep the film in memory.
    const std::string samples = std::to_string(film.samples);
    const std::string filters = "split[a][b];[a]trim=end_frame=" + samples +
                                ",palettegen=max_colors=128[p];[b]trim=start_frame=" + samples +
                                ",setpts=PTS-" + samples +
                                "[c];[c][p]paletteuse=dither=none:diff_mode=rectangle";
    add({"-vf", filters.c_str(), "-f", "gif"});
  } else {
    // Record the colour space in the file. Otherwise players guess it from the picture's size.
    add({"-vf", "setparams=range=tv:color_primaries=bt709:color_trc=bt709:colorspace=bt709"});
    add({"-color_primaries", "bt709", "-color_trc", "bt709"});
    add({"-colorspace", "bt709", "-color_range", "tv"});
    if (features.x264) {
      add({"-c:v", "libx264", "-preset", film.skips_frames ? "superfast" : "veryfast"});
      add({"-crf", "20"});
    } else {
      // OpenH264 has no constant quality, so a fixed quantizer keeps small text sharp.
      add({"-c:v", "libopenh264", "-qmin", "20", "-qmax", "20", "-g", "250"});
    }
    add({"-pix_fmt", "yuv420p"});
    // If frames of unequal lengths are reordered, the file states a wrong length.
    if (film.skips_frames) add({"-bf", "0"});
    if (!film.chapters.empty()) add({"-force_key_frames", "chapters"});
    add({"-movflags", "+faststart", "-f", "mp4"});
  }
  // The prefix keeps ffmpeg from reading the name as an option or a URL.
  words.push_back("file:" + path);
  return words;
}

}  // namespace

Encoder::Encoder(files::NewFile file, os::Process ffmpeg, Film film)
    : file_(std::move(file)),
      ffmpeg_(std::move(ffmpeg)),
      film_(std::move(film)),
      unsent_(stream_header(film_)) {}

Result<Encoder> Encoder::start(const Film& film, const std::string& path) {
  RAFT_TRY_ASSIGN(files::NewFile file, files::NewFile::begin(path));
  const FfmpegFeatures features = ask_ffmpeg();
  if (!film.gif && !features.x264 && !features.openh264)
    return Error{Code::kIo,
                 "an MP4 needs the encoder libx264 or libopenh264, and this ffmpeg has neither; "
                 "install an ffmpeg that has one, or export a GIF"};
  Result<os::Process> started = os::Process::start(words_of(film, features, file.place()));
  if (started) return Encoder(std::move(file), *std::move(started), film);
  if (started.error().code == Code::kNotFound)
    return Error{Code::kIo,
                 "films are made by ffmpeg, which is not installed; install the package ffmpeg"};
  return Error{Code::kIo, "ffmpeg cannot be started: " + started.error().message};
}

bool Encoder::listen(bool sends) {
  constexpr std::size_t kMostBytes = 400;
  constexpr std::chrono::milliseconds kMost{100};
  ffmpeg_.wait(kMost, sends);
  std::string unread;
  ffmpeg_.receive(os::Stream::kOutput, unread);
  const bool more = ffmpeg_.receive(os::Stream::kErrors, messages_);
  messages_ = characters::shortened(messages_, kMostBytes);
  return more;
}

Error Encoder::failed() {
  while (listen(false)) {
  }
  const std::string text = messages_.substr(0, messages_.find_first_of("\r\n"));
  return {Code::kIo, file_.target() + ": cannot be written, nothing was changed: ffmpeg failed" +
                         (text.empty() ? "" : ": " + text)};
}

bool Encoder::needs_frame(const Film& film, std::uint64_t frame, std::uint64_t last) {
  // ffmpeg takes the length of the last picture from the pictures at both ends.
  if (frame < 2 || frame + 2 >= film.frames) return true;
  // Some players seek badly in a long gap. A GIF counts a picture's length in 16 bits.
  return frame - last >= film.fps * (film.gif ? 60 : 1);
}

Status Encoder::write(std::uint64_t frame, const unsigned char* pixels) {
  const auto width = static_cast<std::size_t>(film_.width);
  const auto height = static_cast<std::size_t>(film_.height);
  const std::string_view picture =
      film_.gif ? std::string_view(reinterpret_cast<const char*>(pixels), 4 * width * height)
                : yuv_.convert(pixels, width, height);
  add_little_endian(unsent_, picture.size(), 4);
  add_little_endian(unsent_, frame, 8);
  RAFT_TRY(send(std::exchange(unsent_, {})));
  return send(picture);
}

Status Encoder::send(std::string_view bytes) {
  for (std::string_view rest = bytes; !rest.empty();) {
    const std::optional<std::size_t> sent = ffmpeg_.send_some(rest);
    if (!sent) return failed();
    rest.remove_prefix(*sent);
    if (!rest.empty()) listen(true);
  }
  return ok();
}

Status Encoder::finish() {
  ffmpeg_.close_input();
  const Error if_failed = failed();
  const os::Ending ending = ffmpeg_.wait_for_end();
  return ending.status == 0 && ending.signal == 0 ? file_.finish() : Status(if_failed);
}

}  // namespace exporter
