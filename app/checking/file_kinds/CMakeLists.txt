raftarium_library(file_kinds COLD
  file_kind.cc
  output_guard.cc
  wrong_file.cc
)
target_link_libraries(file_kinds PUBLIC drawn readers session PRIVATE os)
