raftarium_test(core_check_tests
  behaviours_test.cc
  case_run_test.cc
  LIBS core_check session)
