target_sources(ui PRIVATE
  adding.cc
  chosen_scene.cc
  parts.cc
  scene_list.cc
  screen.cc
  time_bar.cc
)
