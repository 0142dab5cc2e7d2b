raftarium_library(script COLD
  checkpoints.cc
  line_watch.cc
  live_text.cc
  completion.cc
  completion_predicate.cc
  completion_words.cc
  edits.cc
  expectations.cc
  inks.cc
  line_error.cc
  line_map.cc
  played.cc
  renumber.cc
  split.cc
  spot.cc
  text_check.cc
  written_line.cc
  run.cc
  runner.cc
  PRECOMPILED app/simulation/session/session.h
)
target_link_libraries(script PUBLIC experiment explain step why words session scenario sim PRIVATE files os own)
