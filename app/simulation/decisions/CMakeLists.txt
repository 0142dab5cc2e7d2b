raftarium_library(decisions
  command_principles.cc
  command_writes.cc
  core_rules.cc
  decision.cc
  fact_writes.cc
  follow.cc
  record.cc
  recorder.cc
  rule_values.cc
  rules.cc
  seen.cc
  server_rules.cc
  way.cc
  weight.cc
  words.cc
  world_rules.cc)
target_link_libraries(decisions PUBLIC scenario teller analysis words sim)
