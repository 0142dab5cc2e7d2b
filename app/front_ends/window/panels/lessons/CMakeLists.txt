target_sources(ui PRIVATE
  asked_again.cc
  guide_pane.cc
  lesson.cc
  lesson_focus.cc
  lesson_list.cc
  lesson_slider.cc
  notes.cc
  puzzle.cc
  puzzle_list.cc
  question.cc
  welcome.cc
)
