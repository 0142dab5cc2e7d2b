raftarium_test(small_cases_tests
  coverage_test.cc
  followers_test.cc
  LIBS small_cases check explain session)
