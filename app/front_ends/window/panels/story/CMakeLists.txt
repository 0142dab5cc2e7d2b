target_sources(ui PRIVATE
  ask.cc
  own_question.cc
  step_words.cc
  steps.cc
  story.cc
  story_frame.cc
  drawings/step_picture.cc
  drawings/story_stage.cc
  drawings/story_tape.cc
  drawings/styled_field.cc)
