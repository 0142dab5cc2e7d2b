// The choices in the dialog Share, and how its export goes.
#pragma once

#include <cstdint>
#include <string>

#include "app/export/format.h"

namespace ui {

struct ExportState {
  exporter::Format format = exporter::Format::kHtml;
  exporter::View view = exporter::View::kRingAndLogs;
  bool lesson = false;                     // write a lesson instead of `format`
  bool in_steps = true;                    // a page or film follows the story
  std::size_t page = 0;                    // of the preview
  std::uint64_t millis_per_second = 1000;  // the speed of a film
  int picture_width = 0;                   // 0: the format's default
  int film_width = 0;                      // likewise
  std::string first_step, last_step;       // as typed; empty: the story's first and last
  std::string from, to;  // positions as on the command line; empty: start and end of the run
  std::string path;
  std::string overwrite;  // an existing file that the user was warned about
  bool running = false;
  std::uint64_t permille = 0;
  bool copied = false;          // the picture has gone to the clipboard
  std::string written;          // path of the finished export; empty until then
  bool power_point = false;     // slides become a PowerPoint deck, and not a PDF
  bool handout = false;         // slides have each question only once
  bool dark = false;            // for all that follows the story
  std::string course;           // the playlist or lesson whose slides can be written; may be empty
  bool whole_course = true;     // the slides are those of `course`, and not of the run
  bool hides_mistakes = false;  // see Playback::hides_mistakes()
  bool only_course = false;     // the dialog offers nothing else
  std::string ending() const {
    if (!lesson && power_point && format == exporter::Format::kSlides) return ".pptx";
    return lesson ? ".md" : "." + std::string(exporter::format_ending(format));
  }
};

}  // namespace ui
