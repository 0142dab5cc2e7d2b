target_sources(ui PRIVATE
  ask.cc
  own_question.cc
  start.cc
  step_words.cc
  steps.cc
  story.cc
  story_frame.cc
  drawings/command_strip.cc
  drawings/point_cards.cc
  drawings/step_picture.cc
  drawings/story_stage.cc
  drawings/story_tape.cc
  drawings/styled_field.cc)
