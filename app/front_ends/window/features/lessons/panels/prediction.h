// A lesson's question about what will happen, with its answers to choose from.
#pragma once

#include "app/front_ends/window/common/panels.h"
#include "app/teaching/lesson/walkthrough.h"

namespace ui {

void add_prediction(PanelContext& c, Column& column, const LessonRun& run,
                    const lesson::Predict& predict);
// A line of the lesson's summary: the question, and whether the learner was right.
void add_prediction_result(Column& column, const lesson::Walkthrough& walk,
                           const lesson::Predict& predict);

}  // namespace ui
