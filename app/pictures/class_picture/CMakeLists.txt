raftarium_library(class_picture
  PRECOMPILED app/simulation/cluster/view.h
  buttons.cc
  client_strip.cc
  close_up_description.cc
  description.cc
  drag.cc
  exhibit.cc
  figures.cc
  grid.cc
  head.cc
  log_strip.cc
  message_close_up.cc
  new_run_card.cc
  node_close_up.cc
  option_cards.cc
  picture.cc
  ring.cc
  row_cuts.cc
  row_logs.cc
  row_side.cc
  rows.cc
  small_cluster.cc
  stray_words.cc
  text_block.cc
  traffic.cc
)
target_link_libraries(class_picture PUBLIC signs PRIVATE characters)
