raftarium_test(scene_test
  chart_test.cc
  history_test.cc
  ring_test.cc
  tape_test.cc
  term_mark_test.cc
  theme_test.cc
  LIBS presenting)

raftarium_test(logs_test
  logs_test.cc
  step_table_test.cc
  LIBS presenting claims fuzz class_flaws GTest::gmock)

raftarium_test(sequence_test
  sequence_test.cc
  LIBS presenting claims)
