raftarium_test(core_check_tests
  behaviours_test.cc
  LIBS core_check session)
