target_sources(ui PRIVATE
  guide.cc
  learning.cc
  lesson_pictures.cc
  missing_time.cc
  puzzling.cc
  drawings/lesson_focus.cc
  drawings/marks.cc
  drawings/slider_plot.cc
  panels/asked_again.cc
  panels/guide_pane.cc
  panels/hand_in_dialog.cc
  panels/lesson.cc
  panels/lesson_list.cc
  panels/lesson_slider.cc
  panels/prediction.cc
  panels/puzzle.cc
  panels/puzzle_list.cc)
