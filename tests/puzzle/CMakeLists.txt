raftarium_test(puzzle_tests
  check_test.cc
  game_test.cc
  parse_test.cc
  LIBS puzzle
)
if(TARGET raftarium)
  add_test(NAME puzzle.check COMMAND raftarium lesson check ${PROJECT_SOURCE_DIR}/assets/puzzles)
  set_tests_properties(puzzle.check PROPERTIES FAIL_REGULAR_EXPRESSION "fails under the rules of model")
endif()
