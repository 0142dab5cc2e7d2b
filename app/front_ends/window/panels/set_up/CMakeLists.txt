target_sources(ui PRIVATE
  answers.cc
  drawings/editor.cc
  drawings/pictures.cc
  practice.cc
  set_up.cc
  starts.cc
)
