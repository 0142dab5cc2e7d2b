raftarium_library(script COLD
  branch_text.cc
  branch_texts.cc
  checkpoints.cc
  completion.cc
  completion_predicate.cc
  completion_words.cc
  edited_text.cc
  edits.cc
  expectations.cc
  explanation.cc
  growing_text.cc
  inks.cc
  inquiry.cc
  line_error.cc
  line_map.cc
  line_watch.cc
  live_text.cc
  mark_lines.cc
  option_words.cc
  played.cc
  reason.cc
  renumber.cc
  run.cc
  runner.cc
  shown_results.cc
  split.cc
  spot.cc
  text_check.cc
  trial_words.cc
  trials.cc
  written_line.cc
  PRECOMPILED app/simulation/session/session.h
)
target_link_libraries(script PUBLIC experiment explain node_page step why words session scenario sim PRIVATE files os own)
