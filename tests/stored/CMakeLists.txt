raftarium_test(stored_tests
  stored_test.cc
  LIBS ui session)
quick(stored_tests)
