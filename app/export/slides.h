// Draws a story as slides. Page 0 is the title, and each scene has a page after it.
#pragma once

#include <string>
#include <vector>

#include "app/export/options.h"
#include "app/export/view_painter.h"
#include "app/presenting/for_class/deck.h"
#include "app/teaching/story/outline.h"

namespace exporter {

inline constexpr scene::Point kSlide{1024, 576};

class Slides {
 public:
  // REQUIRES: options.story.
  explicit Slides(const Options& options, scene::Point size = kSlide);

  std::size_t pages() const { return outline_->scenes.size() + 1; }
  // Call before draw(). It moves the session. Errors: those of Session::seek().
  Status prepare(session::Session& session);
  // Moves the session to the page's moment, and draws it. Errors: those of approach().
  Status show(scene::DisplayList& list, session::Session& session, std::size_t page);
  // Replaces the list's content. Until the run has `arrived` at the page's moment, a step's words
  // are left out, because they would tell what is not yet there.
  void draw(scene::DisplayList& list, session::Session& session, std::size_t page, bool arrived);

 private:
  std::shared_ptr<const story::Outline> outline_;
  View view_;
  const scene::Theme& theme_;
  scene::Point size_;
  ViewPainter painter_;
  std::optional<presenting::Deck> deck_;  // for the class picture
  presenting::Stage stage_;
};

// Returns the paragraphs of a page, for those who cannot see it.
std::vector<std::string> words_of_page(const story::Outline& outline, std::size_t page);

// Returns the PDF. Errors: kInvalidArgument without options.story; kUnavailable if `progress`
// returns false; kIo for a missing font; those of approach().
Result<std::string> slides(session::Session& session, const Options& options,
                           const session::Progress& progress);

// One story among several in a PDF. If its outline has no scenes, it is only a title page.
struct SlidesPart {
  session::Session* session = nullptr;
  Options options;
};
// REQUIRES: each part has a session and options.story. Errors: as above.
Result<std::string> slides(const std::string& title, const std::vector<SlidesPart>& parts,
                           const session::Progress& progress);

}  // namespace exporter
