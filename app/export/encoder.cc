#include "app/export/encoder.h"

#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <utility>
#include <vector>

#include "os/process.h"

namespace exporter {
namespace {

// While this exists, writing to a closed pipe fails instead of ending the program.
class WithoutPipeSignal {
 public:
  WithoutPipeSignal() {
    struct sigaction ignore {};
    ignore.sa_handler = SIG_IGN;
    ::sigaction(SIGPIPE, &ignore, &before_);
  }
  ~WithoutPipeSignal() { ::sigaction(SIGPIPE, &before_, nullptr); }
  WithoutPipeSignal(const WithoutPipeSignal&) = delete;
  WithoutPipeSignal& operator=(const WithoutPipeSignal&) = delete;

 private:
  struct sigaction before_ {};
};

std::vector<std::string> words_of(const Encoder::Film& film, const std::string& path) {
  const std::string size = std::to_string(film.width) + "x" + std::to_string(film.height);
  std::vector<std::string> words = {"ffmpeg",
                                    "-hide_banner",
                                    "-loglevel",
                                    "error",
                                    "-y",
                                    "-f",
                                    "rawvideo",
                                    "-pix_fmt",
                                    "bgr0",
                                    "-s",
                                    size,
                                    "-r",
                                    std::to_string(film.fps),
                                    "-i",
                                    "pipe:0"};
  const auto add = [&](std::initializer_list<const char*> more) {
    words.insert(words.end(), more.begin(), more.end());
  };
  if (!film.chapters.empty()) {
    const std::string chapters = "file:" + film.chapters;
    add({"-f", "ffmetadata", "-i", chapters.c_str(), "-map_metadata", "1", "-map_chapters", "1"});
  }
  // With one palette, a frame holds only what has changed. But ffmpeg then keeps all frames in
  // memory.
  constexpr std::uint64_t kMostKeptPixels = 100'000'000;
  const auto pixels =
      static_cast<std::uint64_t>(film.width) * static_cast<std::uint64_t>(film.height);
  if (film.gif && film.frames * pixels <= kMostKeptPixels) {
    add({"-vf",
         "split[a][b];[a]palettegen=max_colors=128[p];[b][p]paletteuse=dither=none:diff_mode="
         "rectangle",
         "-f", "gif"});
  } else if (film.gif) {
    add({"-vf", "split[a][b];[a]palettegen=stats_mode=single[p];[b][p]paletteuse=new=1:dither=none",
         "-f", "gif"});
  } else {
    // Convert the colours to BT.709 and record that in the file. Otherwise players guess the colour
    // space from the picture's size.
    add({"-vf", "pad=ceil(iw/2)*2:ceil(ih/2)*2,scale=out_color_matrix=bt709:out_range=tv"});
    add({"-color_primaries", "bt709", "-color_trc", "bt709"});
    add({"-colorspace", "bt709", "-color_range", "tv"});
    add({"-c:v", "libx264", "-preset", "veryfast", "-crf", "20", "-pix_fmt", "yuv420p"});
    add({"-movflags", "+faststart", "-f", "mp4"});
  }
  // The prefix keeps ffmpeg from reading the name as an option or a URL.
  words.push_back("file:" + path);
  return words;
}

}  // namespace

Encoder::Encoder(Encoder&& other) noexcept
    : child_(std::exchange(other.child_, -1)),
      pipe_(std::exchange(other.pipe_, -1)),
      messages_(std::exchange(other.messages_, -1)) {}

Encoder::~Encoder() {
  if (pipe_ >= 0) ::close(pipe_);
  if (child_ > 0) {
    ::kill(child_, SIGKILL);
    os::wait_for(child_);
  }
  if (messages_ >= 0) ::close(messages_);
}

Result<Encoder> Encoder::start(const Film& film, const std::string& path) {
  Encoder out;
  RAFT_TRY_ASSIGN(const os::Pipe frames, os::make_pipe());
  out.pipe_ = frames.write;
  out.messages_ = os::scratch_file();
  const Result<pid_t> started =
      os::spawn(words_of(film, path), {.in = frames.read, .errors = out.messages_});
  ::close(frames.read);
  if (started) {
    out.child_ = *started;
    return out;
  }
  if (started.error().code == Code::kNotFound)
    return Error{Code::kIo,
                 "films are made by ffmpeg, which is not installed; install the package ffmpeg"};
  return Error{Code::kIo, "ffmpeg cannot be started: " + started.error().message};
}

Error Encoder::failed() const {
  std::string text(400, '\0');
  const ssize_t count = messages_ < 0 ? 0 : ::pread(messages_, text.data(), text.size(), 0);
  text.resize(count > 0 ? static_cast<std::size_t>(count) : 0);
  text = text.substr(0, text.find('\n'));
  return {Code::kIo, "ffmpeg failed" + (text.empty() ? "" : ": " + text)};
}

Status Encoder::write(const unsigned char* pixels, std::size_t size) {
  const WithoutPipeSignal quiet;
  while (size > 0) {
    const ssize_t count = ::write(pipe_, pixels, size);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) {
      os::wait_for(std::exchange(child_, -1));  // wait until ffmpeg has written its error message
      return failed();
    }
    pixels += count;
    size -= static_cast<std::size_t>(count);
  }
  return ok();
}

Status Encoder::finish() {
  ::close(std::exchange(pipe_, -1));
  const int status = os::wait_for(std::exchange(child_, -1));
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) return failed();
  return ok();
}

}  // namespace exporter
