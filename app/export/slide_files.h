// Writes slides as a PowerPoint deck, as a PDF, or one of them as a picture.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "app/export/slide_source.h"

namespace exporter {

// True if the name ends in .pptx, in any letter case.
bool names_power_point(const std::string& path);

// Writes `path` completely or not at all: the picture of Options::slide, or else all slides. They
// become a PDF unless names_power_point(path). Errors: those of SlideSource; kUnavailable if
// `progress` returns false; kIo for a missing font or a failed write.
Status write_slides(SlideSource& source, const std::string& path,
                    const session::Progress& progress);

// Plays runs and writes their slides, in steps that a browser can take between two frames.
class SlidesExport {
 public:
  // The recording holds the run of options.story.
  SlidesExport(session::Recording recording, Options options, std::string path);
  // `course` is the path of a playlist or a lesson.
  SlidesExport(std::string course, Options options, std::string path);

  // Plays one run, or draws one slide of a deck. A PDF is written in one step, which reports to
  // `progress`. REQUIRES: !done(). Errors: as above, and those of the files that it reads.
  Status step(const session::Progress& progress = {});
  bool done() const { return done_; }
  std::uint64_t permille() const;

 private:
  std::size_t runs() const { return playlist_ ? playlist_->scenes.size() : 1; }
  Status add_run(std::size_t number);

  std::optional<session::Recording> recording_;
  std::string course_, path_;
  std::optional<lesson::Playlist> playlist_;
  SlideSource source_;
  std::unique_ptr<pptx::DeckWriter> deck_;
  std::size_t played_ = 0, drawn_ = 0;
  bool done_ = false;
};

}  // namespace exporter
