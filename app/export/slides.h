// Draws a story as slides. Page 0 is the title, and each scene has a page after it.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/export/options.h"
#include "app/export/view_painter.h"
#include "app/presenting/for_class/deck.h"
#include "app/teaching/lesson/outline/outline.h"

namespace picture {
struct MessageCloseUp;
}

namespace exporter {

inline constexpr scene::Point kSlide{1024, 576};

class Slides {
 public:
  // REQUIRES: options.story.
  explicit Slides(const Options& options, scene::Point size = kSlide);

  // Both may grow in prepare(), if a slide is split.
  const std::shared_ptr<const story::Outline>& outline() const { return outline_; }
  std::size_t pages() const { return outline_->scenes.size() + 1; }
  // True if a handout leaves the page out, because the page of its answer repeats it.
  bool is_left_out(std::size_t page) const;
  // For the bar of progress in a deck of `all` pages: `before` of them come before the next one.
  void set_place(std::size_t before, std::size_t all);
  // The class picture then shows this card in place of the title page.
  void set_card(picture::SharedExhibit card) { card_ = std::move(card); }
  // Call before draw(). It moves the session. Errors: those of Session::seek().
  Status prepare(session::Session& session);
  // Moves the session to the page's moment, and draws it. Errors: those of approach().
  Status show(scene::DisplayList& list, session::Session& session, std::size_t page);

  // How a film shows a page.
  struct Motion {
    bool arrived = true;    // the session is at the page's moment
    bool leads_in = false;  // a question is not asked yet, or an answer is not given yet
    picture::Glide* glide = nullptr;
  };
  // Replaces the list's content.
  void draw(scene::DisplayList& list, session::Session& session, std::size_t page,
            const Motion& motion);
  // What the stage holds at the session's moment, which may lie before or after the page's own.
  picture::Content content_now(session::Session& session, std::size_t page);
  // True if a close-up or a figure takes the place of the cluster. REQUIRES: page > 0.
  bool has_exhibit(std::size_t page) const;
  // Returns null unless the page is the close-up of a message. REQUIRES: page > 0.
  const picture::MessageCloseUp* opened_message(std::size_t page) const;
  // Says in words what the page's picture shows. Call it after show().
  std::vector<std::string> description(session::Session& session, std::size_t page);

 private:
  // Returns the other page of a handout's question or answer, or null.
  const story::Scene* twin_in_handout(std::size_t page, story::SceneKind kind) const;
  void draw_for_class(const scene::Pen& pen, session::Session& session, std::size_t page,
                      const Motion& motion);
  void draw_view(const scene::Pen& pen, session::Session& session, const story::Scene& scene);

  std::shared_ptr<const story::Outline> outline_;
  View view_;
  bool shows_goal_;  // the title of a film passes too quickly for it
  bool handout_;
  const scene::Theme& theme_;
  scene::Point size_;
  std::size_t before_ = 0, all_ = 0;  // pages; 0: the story stands alone
  picture::SharedExhibit card_;
  ViewPainter painter_;
  std::optional<presenting::Deck> deck_;  // for the class picture
  presenting::Stage stage_;
};

// Adds the number to a page of a PDF. A PowerPoint deck has a field for it in the same corner.
void draw_page_number(const scene::Pen& pen, std::size_t number);

// Returns options.story with the names that its view gives the nodes. REQUIRES: options.story.
story::Outline outline_as_shown(const Options& options);
// Returns the paragraphs of a page, for those who cannot see it.
std::vector<std::string> words_of_page(const story::Outline& outline, std::size_t page);

}  // namespace exporter
