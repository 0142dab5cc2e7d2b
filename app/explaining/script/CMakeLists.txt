raftarium_library(script COLD
  checkpoints.cc
  line_watch.cc
  live_text.cc
  run.cc
  runner.cc
  PRECOMPILED app/simulation/session/session.h
)
target_link_libraries(script PUBLIC experiment explain step why words session scenario sim PRIVATE files os own)
