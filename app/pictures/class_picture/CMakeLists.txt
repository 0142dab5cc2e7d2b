raftarium_library(class_picture
  PRECOMPILED app/simulation/cluster/view.h
  brush.cc
  columns.cc
  content.cc
  description.cc
  entry_signs.cc
  glide.cc
  grid.cc
  head.cc
  kept_entries.cc
  mark.cc
  needs.cc
  node_sign.cc
  option_cards.cc
  palette.cc
  picture.cc
  ring.cc
  row_cuts.cc
  row_logs.cc
  row_side.cc
  rows.cc
  side_signs.cc
  text_block.cc
  tokens.cc
  traffic.cc
)
target_link_libraries(class_picture PUBLIC scene PRIVATE characters)
