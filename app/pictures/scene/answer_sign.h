// A small sign for the outcome of a client's request. Each has its own shape, so that it can be
// read without colour.
#pragma once

#include "app/pictures/scene/glyphs.h"

namespace scene {

enum class AnswerSign : std::uint8_t {
  kCheck,      // a correct answer
  kClockBack,  // the answer is an outdated value
  kWarning,
  kDotted,  // the answer was not checked
  kDots,    // no answer yet
  kMinus,
  kQuestion,
};
// The sign is about 20 units wide.
void draw_answer_sign(const Pen& pen, AnswerSign sign, float x, float y, Color color);

}  // namespace scene
