raftarium_library(desk COLD
  notes.cc
  talk.cc
)
target_link_libraries(desk PUBLIC host lesson session PRIVATE exporter pages wall)
