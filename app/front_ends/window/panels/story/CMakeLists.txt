target_sources(ui PRIVATE
  ask.cc
  own_question.cc
  steps.cc
  story.cc
  drawings/prose_field.cc
  drawings/step_picture.cc
  drawings/story_stage.cc
  drawings/story_tape.cc)
