raftarium_test(interact_tests
  file_test.cc
  interact_test.cc
  safety_test.cc
  state_test.cc
  LIBS interact)
quick(interact_tests)
