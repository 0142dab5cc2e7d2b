raftarium_library(scenario
  PRECOMPILED app/simulation/scenario/handlers.h
  cursor.cc
  lexer.cc
  parse_cluster.cc
  parse_control.cc
  parse_requests.cc
  parser.cc
  predicate.cc
  predicate_evaluate.cc
  predicate_explain.cc
  predicate_parse.cc
  predicate_print.cc
  print.cc
  script.cc
  statement.cc
  text.cc)
target_link_libraries(scenario PUBLIC characters check sim)
