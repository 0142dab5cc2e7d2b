raftarium_library(explain
  PRECOMPILED app/simulation/session/session.h
  answers.cc
  causes.cc
  checks.cc
  compare.cc
  crash_forecast.cc
  entry_words.cc
  event_log.cc
  failure.cc
  first_start.cc
  forecast.cc
  gone_entries.cc
  line_parts.cc
  moments.cc
  network_words.cc
  obstacle_words.cc
  part_words.cc
  printed_log.cc
  repeated_entries.cc
  request_situation.cc
  row_note.cc
  run_figures.cc
  run_words.cc
  sentences.cc
  situation.cc
  surprises.cc
  timer_words.cc
  trial.cc
  violation_lines.cc
  wire_fields.cc
)
target_link_libraries(explain PUBLIC readers words desk_picture session scenario check sim
  PRIVATE storage protobuf::libprotobuf)
