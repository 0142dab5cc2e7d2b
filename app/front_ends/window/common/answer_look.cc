#include "app/front_ends/window/common/answer_look.h"

namespace ui {

using explain::AnswerVerdict;

scene::AnswerSign sign_of(AnswerVerdict verdict) {
  switch (verdict) {
    case AnswerVerdict::kOk:
      return scene::AnswerSign::kCheck;
    case AnswerVerdict::kStale:
      return scene::AnswerSign::kClockBack;
    case AnswerVerdict::kWrong:
    case AnswerVerdict::kDisputed:
      return scene::AnswerSign::kWarning;
    case AnswerVerdict::kUnchecked:
      return scene::AnswerSign::kDotted;
    case AnswerVerdict::kPending:
      return scene::AnswerSign::kDots;
    case AnswerVerdict::kRefused:
      return scene::AnswerSign::kMinus;
    case AnswerVerdict::kUnknown:
      return scene::AnswerSign::kQuestion;
  }
  return scene::AnswerSign::kDotted;
}

scene::Color color_of(const scene::Theme& t, AnswerVerdict verdict) {
  if (verdict == AnswerVerdict::kStale || verdict == AnswerVerdict::kDisputed) return t.warn;
  if (verdict == AnswerVerdict::kWrong) return t.danger;
  return verdict == AnswerVerdict::kOk ? t.ink : t.ink2;
}

}  // namespace ui
