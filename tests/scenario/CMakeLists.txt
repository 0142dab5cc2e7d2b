raftarium_test(scenario_tests
  lexer_test.cc
  parser_test.cc
  predicate_test.cc
  print_test.cc
  script_test.cc
  LIBS scenario)
raftarium_test(every_word_tests every_word_test.cc spelling_test.cc LIBS session)

# Each scenario states its expectations itself; the program plays them.
file(GLOB scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/scenarios/*.scenario)
foreach(scenario ${scenarios})
  get_filename_component(name ${scenario} NAME_WE)
  add_test(NAME scenario.${name} COMMAND raftarium run ${scenario})
  quick(scenario.${name})
endforeach()

# A long run under faults with one seed; scripts/test --ci has twenty.
add_test(NAME scenario.seeds COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/scripts/checks/seeds
  --seeds 1 $<TARGET_FILE:raftarium>)
quick(scenario_tests every_word_tests scenario.seeds)
