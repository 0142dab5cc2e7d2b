// The card with which a lecture goes on to another run. It takes the whole frame.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

struct Stage;

struct NewRunCard {
  std::vector<std::string> scenes{};  // the titles of the lecture's scenes that have a run
  std::size_t now = 0;                // the place of the one that begins
  bool operator==(const NewRunCard&) const = default;
};
float least_height(const NewRunCard& card, bool narrow);
void draw_on(const Stage& stage, const NewRunCard& card);
std::vector<std::string> described(const NewRunCard& card, const Content& content);

}  // namespace picture
