// What an author can put on the stage: code beside the small cluster, or a picture from a file.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/signs/content.h"

namespace picture {

struct Stage;

struct Listing {
  struct Line {
    std::string text{};  // without tabs
    bool marked = false;
    bool operator==(const Line&) const = default;
  };
  std::vector<Line> lines{};
  bool operator==(const Listing&) const = default;
};
float least_height(const Listing& listing, bool narrow);
void draw_on(const Stage& stage, const Listing& listing);
std::vector<std::string> described(const Listing& listing, const Content& content);

struct Illustration {
  scene::SharedImage image{};
  float aspect = 1;  // its width divided by its height
  std::string description{};
  bool operator==(const Illustration&) const = default;
};
float least_height(const Illustration& picture, bool narrow);
void draw_on(const Stage& stage, const Illustration& picture);
std::vector<std::string> described(const Illustration& picture, const Content& content);

// Stands in for a picture whose format we do not read.
struct UnreadPicture {
  std::string description{};
  std::string advice{};  // how to convert it
  bool operator==(const UnreadPicture&) const = default;
};
float least_height(const UnreadPicture& picture, bool narrow);
void draw_on(const Stage& stage, const UnreadPicture& picture);
std::vector<std::string> described(const UnreadPicture& picture, const Content& content);

}  // namespace picture
