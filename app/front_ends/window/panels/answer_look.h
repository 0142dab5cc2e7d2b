// How the verdict on an answer is drawn, wherever it stands.
#pragma once

#include "app/pictures/explain/answers.h"
#include "app/pictures/scene/answer_sign.h"

namespace ui {

scene::AnswerSign sign_of(explain::AnswerVerdict verdict);
scene::Color color_of(const scene::Theme& t, explain::AnswerVerdict verdict);

}  // namespace ui
