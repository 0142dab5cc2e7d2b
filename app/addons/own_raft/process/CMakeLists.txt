if(EMSCRIPTEN)
  set(process build_js.cc pipeline_js.cc process_js.cc)
else()
  set(process build.cc pipeline.cc process.cc)
endif()
raftarium_library(own_process
  excuse.cc
  line_replay.cc
  line_report.cc
  split_command.cc
  ${process})
target_link_libraries(own_process PUBLIC own PRIVATE characters os nlohmann_json::nlohmann_json)
