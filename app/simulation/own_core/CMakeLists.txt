raftarium_library(own
  answer.cc
  base64.cc
  compare_with.cc
  core.cc
  output_summary.cc
  program.cc
  reference.cc
  take_over.cc)
target_link_libraries(own PUBLIC kv raft PRIVATE characters os nlohmann_json::nlohmann_json)
