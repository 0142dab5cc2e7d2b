raftarium_library(scene
  PRECOMPILED app/simulation/cluster/view.h
  answer_sign.cc
  display_list.cc
  fitted_label.cc
  glyphs.cc
  parts.cc
  target.cc
  term_mark.cc
  theme.cc
)
target_link_libraries(scene PUBLIC teller sim raft PRIVATE characters)
