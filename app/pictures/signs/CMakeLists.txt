raftarium_library(signs
  PRECOMPILED app/simulation/cluster/view.h
  brush.cc
  columns.cc
  content.cc
  entry_signs.cc
  glide.cc
  kept_entries.cc
  link_signs.cc
  mark.cc
  message_words.cc
  needs.cc
  node_sign.cc
  palette.cc
  rim_marks.cc
  ring.cc
  ring_places.cc
  ring_traffic.cc
  side_signs.cc
  tokens.cc
)
target_link_libraries(signs PUBLIC scene PRIVATE characters)
