// Writes a PowerPoint deck (ECMA-376) of native shapes and text, one slide after another. It needs
// neither Cairo nor font files, and the same slides give the same bytes.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/theme.h"
#include "raft/result.h"

namespace exporter::pptx {

// What a slide has besides its picture.
struct SlideWords {
  std::string title{};                     // used if the picture has no PartKind::kHeadline
  std::vector<std::string> notes{};        // the lecturer's, in paragraphs
  std::vector<std::string> description{};  // of the picture, in sentences
  bool title_page = false;
  std::string section{};  // if this is not empty, a section of this name begins with the slide

  std::string whole_description() const {
    std::string whole;
    for (const std::string& sentence : description) whole += (whole.empty() ? "" : " ") + sentence;
    return whole;
  }
};

class DeckWriter {
 public:
  // `size` is that of a slide, in scene units. The shapes get names in the current language.
  DeckWriter(std::string title, scene::Point size, const scene::Theme& theme);
  ~DeckWriter();

  // Draw each slide on this list. It measures text in the deck's fonts, so that the text fits in
  // them, and it keeps parts.
  scene::DisplayList& list();
  // Adds what the list shows as the next slide, and clears the list.
  void add_slide(const SlideWords& words);
  // Returns the file. Call it once. Errors: kInvalidArgument if the deck is too large for a file.
  Result<std::string> finish();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace exporter::pptx
