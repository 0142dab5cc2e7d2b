raftarium_library(scenario
  PRECOMPILED app/simulation/scenario/syntax.h
  advice.cc
  commands.cc
  convergence_words.cc
  cursor.cc
  impossible.cc
  lexer.cc
  other_words.cc
  parser.cc
  predicate.cc
  predicate_evaluate.cc
  predicate_explain.cc
  predicate_parse.cc
  predicate_print.cc
  print.cc
  script.cc
  spelling.cc
  statement.cc
  syntax_boot.cc
  syntax_conditions.cc
  syntax_network.cc
  syntax_nodes.cc
  syntax_requests.cc
  text.cc)
target_link_libraries(scenario PUBLIC analysis characters check sim)
