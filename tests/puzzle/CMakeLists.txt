raftarium_test(puzzle_tests
  check_test.cc
  game_test.cc
  parse_test.cc
  LIBS puzzle
)
if(TARGET raftarium)
  add_test(NAME puzzle.check COMMAND raftarium lesson check ${PROJECT_SOURCE_DIR}/assets/puzzles)
endif()
