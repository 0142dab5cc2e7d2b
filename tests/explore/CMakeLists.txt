raftarium_test(explore_tests
  cover_test.cc
  interaction_test.cc
  interaction_trace_test.cc
  member_test.cc
  mistakes_test.cc
  search_test.cc
  verdicts_test.cc
  world_test.cc
  worlds_test.cc
  LIBS explore trace_readers
)
