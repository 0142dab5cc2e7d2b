// Finds out what the installed ffmpeg can do, because its versions and builds differ.
#pragma once

namespace exporter {

struct FfmpegFeatures {
  bool fps_mode = true;  // version 5.1 has replaced -vsync with -fps_mode
  bool x264 = true, openh264 = false;
};

// If ffmpeg gives no answer, this returns the defaults. Making the film then reports the reason.
FfmpegFeatures ask_ffmpeg();

}  // namespace exporter
