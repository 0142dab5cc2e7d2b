raftarium_library(readers
  history_write.cc
  json_lines.cc
  trace_write.cc
  written_fields.cc
)
target_link_libraries(readers PUBLIC characters check PRIVATE nlohmann_json::nlohmann_json)
