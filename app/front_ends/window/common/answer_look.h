// The colour and sign for the verdict on a client's answer.
#pragma once

#include "app/explaining/explain/answers.h"
#include "app/pictures/scene/answer_sign.h"

namespace ui {

scene::AnswerSign sign_of(explain::AnswerVerdict verdict);
scene::Color color_of(const scene::Theme& t, explain::AnswerVerdict verdict);

}  // namespace ui
