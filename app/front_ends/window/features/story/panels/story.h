// The panels of the mode Story.
#pragma once

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/story/storytelling.h"

namespace ui {

// Fills the window below the header.
void draw_story(PanelContext& c);
// The strip above a story that is tried as a learner.
void draw_trial_bar(PanelContext& c);

void add_steps(PanelContext& c, Column& page);
// REQUIRES: the story has a step.
void add_step_words(PanelContext& c, Column& page);
void add_story_frame(PanelContext& c, Column& page);
void add_ask(PanelContext& c, Column& page);
void add_question_form(PanelContext& c, Column& page, QuestionForm& form);

// Returns "Task, until n3 is down".
std::string task_line(std::string_view goal);
Piece story_link(const Column& page, const std::string& name, const std::string& label, Tip tip,
                 Callback on_click);

namespace drawing {

// One of the fields of Storytelling::typed. It grows with its text.
void add_text_field(PanelContext& c, Column& page, const std::string& name, std::size_t field,
                    std::size_t least_rows);
// The buttons for bold, lists and the like.
Piece style_tools(PanelContext& c, std::size_t field);
// All three REQUIRE: the story plays to its end.
Piece step_picture(PanelContext& c, std::size_t step);
void draw_story_stage(PanelContext& c, const scene::Box& box);
// The steps above the tape, with a handle at each end, and the trimmed parts.
Piece story_tape(PanelContext& c);

}  // namespace drawing
}  // namespace ui
