#include "app/export/ffmpeg_features.h"

#include <chrono>
#include <string>

#include "app/support/os/process.h"

namespace exporter {
namespace {

// Returns ffmpeg's list of encoders. It is empty if ffmpeg does not know the option.
std::string ffmpeg_encoders_with(const char* timing_option) {
  constexpr std::chrono::milliseconds kPause{100};
  Result<os::Process> ffmpeg =
      os::Process::start({"ffmpeg", "-hide_banner", timing_option, "passthrough", "-encoders"});
  if (!ffmpeg) return "";
  ffmpeg->close_input();
  std::string list, errors;
  while (ffmpeg->receive(os::Stream::kOutput, list)) {
    ffmpeg->receive(os::Stream::kErrors, errors);
    ffmpeg->wait(kPause, false);
  }
  return ffmpeg->wait_for_end().status == 0 ? list : "";
}

}  // namespace

FfmpegFeatures ask_ffmpeg() {
  for (const bool fps_mode : {true, false}) {
    const std::string list = ffmpeg_encoders_with(fps_mode ? "-fps_mode" : "-vsync");
    // An encoder's name is padded with blanks. The description of libx264rgb has "libx264", too.
    const auto has = [&list](const std::string& name) {
      return list.find(" " + name + "  ") != std::string::npos;
    };
    if (!list.empty()) return {fps_mode, has("libx264"), has("libopenh264")};
  }
  return {};
}

}  // namespace exporter
