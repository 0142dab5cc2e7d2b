raftarium_library(log_drawings
  drawn_logs.cc
  drawn_ring.cc
)
target_link_libraries(log_drawings PUBLIC drawn exercises desk_picture)
