raftarium_library(memory COLD
  file_store.cc
  hand_in.cc
  learnt.cc
  memory.cc
  question.cc
  report.cc
  schedule.cc
  text.cc)
target_link_libraries(memory PUBLIC lesson session PRIVATE os)
