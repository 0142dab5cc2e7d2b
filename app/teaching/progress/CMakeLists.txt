raftarium_library(progress COLD
  file_store.cc
  hand_in.cc
  learnt.cc
  memory.cc
  question.cc
  report.cc
  schedule.cc
  table.cc
  text.cc)
target_link_libraries(progress PUBLIC readers lesson session PRIVATE os)
