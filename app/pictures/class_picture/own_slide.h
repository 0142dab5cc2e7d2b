// A slide that a lecturer has written: text on the stage, with or without a picture.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/class_picture/figures.h"

namespace picture {

struct OwnSlide {
  // Paragraphs that follow each other, and are indented alike.
  struct Passage {
    std::vector<Paragraph> paragraphs{};
    std::size_t indent = 0;  // in levels of a list
    bool operator==(const Passage&) const = default;
  };
  std::vector<Passage> passages{};
  std::optional<Illustration> picture{};
  bool operator==(const OwnSlide&) const = default;
};
float least_height(const OwnSlide& slide, bool narrow);
// Nothing is cut off: too much text gets letters below kSmallestText.
void draw_on(const Stage& stage, const OwnSlide& slide);
std::vector<std::string> described(const OwnSlide& slide, const Content& content);

}  // namespace picture
