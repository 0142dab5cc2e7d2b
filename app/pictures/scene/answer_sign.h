// What became of a client's request, as a small sign: each has a shape of its own, so that nobody
// needs its colour.
#pragma once

#include "app/pictures/scene/glyphs.h"

namespace scene {

enum class AnswerSign : std::uint8_t {
  kCheck,      // as it should be
  kClockBack,  // an old value
  kWarning,
  kDotted,  // not judged
  kDots,    // no answer yet
  kMinus,
  kQuestion,
};
// About 20 wide.
void draw_answer_sign(const Pen& pen, AnswerSign sign, float x, float y, Color color);

}  // namespace scene
