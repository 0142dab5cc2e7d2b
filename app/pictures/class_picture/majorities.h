// Two majorities of the nodes as two circles, which cannot avoid each other.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

struct Stage;

struct Majorities {
  std::vector<NodeId> given{};  // in the solid circle. The dotted one takes all others first
  std::size_t turn = 0;         // chooses the nodes that the dotted circle takes from the solid one
  bool operator==(const Majorities&) const = default;
};
float least_height(const Majorities& majorities, bool narrow);
void draw_on(const Stage& stage, const Majorities& majorities);
std::vector<std::string> described(const Majorities& majorities, const Content& content);

}  // namespace picture
