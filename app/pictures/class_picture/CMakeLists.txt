raftarium_library(class_picture
  PRECOMPILED app/simulation/cluster/view.h
  brush.cc
  columns.cc
  content.cc
  description.cc
  entry_signs.cc
  glide.cc
  grid.cc
  mark.cc
  needs.cc
  node_sign.cc
  option_cards.cc
  palette.cc
  picture.cc
  ring.cc
  row_logs.cc
  rows.cc
  side_signs.cc
  text_block.cc
  tokens.cc
  traffic.cc
)
target_link_libraries(class_picture PUBLIC scene PRIVATE characters)
