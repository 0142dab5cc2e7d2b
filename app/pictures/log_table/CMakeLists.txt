raftarium_library(log_table
  PRECOMPILED app/simulation/cluster/view.h
  cells.cc
  desk_sizes.cc
  drawing.cc
  headings.cc
  leader_marks.cc
  legend.cc
  stores.cc
  table.cc
  values.cc
)
target_link_libraries(log_table PUBLIC signs PRIVATE characters)
