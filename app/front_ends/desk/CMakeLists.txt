raftarium_library(desk COLD
  notes.cc
  talk.cc
  wall_svg.cc
)
target_link_libraries(desk PUBLIC host lesson session PRIVATE exporter pages wall)
