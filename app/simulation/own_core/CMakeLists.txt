if(EMSCRIPTEN)
  set(process build_js.cc pipeline_js.cc process_js.cc)
else()
  set(process build.cc pipeline.cc process.cc)
endif()
raftarium_library(own
  answer.cc
  base64.cc
  compare_with.cc
  core.cc
  excuse.cc
  line_replay.cc
  line_report.cc
  output_summary.cc
  ${process}
  program.cc
  reference.cc
  split_command.cc
  take_over.cc)
target_link_libraries(own PUBLIC kv raft PRIVATE characters os nlohmann_json::nlohmann_json)
