target_sources(ui PRIVATE
  asked_again.cc
  drawings/lesson_focus.cc
  drawings/marks.cc
  drawings/slider_plot.cc
  drawings/spotlight.cc
  guide_pane.cc
  lesson.cc
  lesson_list.cc
  lesson_slider.cc
  notes.cc
  prediction.cc
  puzzle.cc
  puzzle_list.cc
  room_controls.cc
  tour.cc
  welcome.cc
)
