// The slides of a story or of a whole playlist. The PDF, the PowerPoint deck and the picture of one
// slide all come from here.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/export/pptx/deck_writer.h"
#include "app/export/slides.h"
#include "app/export/story_run.h"

namespace exporter {

using pptx::SlideWords;

class SlideSource {
 public:
  explicit SlideSource(Options options) : options_(std::move(options)) {}

  // All three have the errors of Session::seek().
  // Adds Options::story. The session holds its run, and must outlive this object.
  Status add_story(session::Session& session);
  // A run that could not be played gives kIo, with its last message.
  Status add_story(StoryRun run);
  Status add_scene(const lesson::Playlist& playlist, std::size_t number, StoryRun run);

  const Options& options() const { return options_; }
  const std::string& title() const { return title_; }
  std::size_t size() const { return size_; }
  // Returns the slide's number, counted from 0. Errors: kInvalidArgument, with what there is
  // instead.
  Result<std::size_t> find(const SlideName& name) const;
  // Replaces the list's content. All lists must measure text alike. REQUIRES: number < size().
  // Errors: those of approach().
  Result<SlideWords> draw(std::size_t number, scene::DisplayList& list);

 private:
  struct Part {
    Slides slides;
    std::optional<session::Session> own_session{};
    session::Session* session = nullptr;
    std::size_t first_page = 0;        // 1 if it has no title page
    std::size_t before = 0;            // the slides of earlier parts
    std::vector<std::size_t> pages{};  // those that are shown
    std::string section{};
    std::vector<std::string> notes{};  // of a lecturer's own slide
  };
  Result<Part> part_of(StoryRun run, View view) const;
  Status add(Part part);

  Options options_;
  std::string title_;
  bool is_playlist_ = false;
  std::size_t size_ = 0;
  std::vector<std::unique_ptr<Part>> parts_;
};

}  // namespace exporter
