raftarium_test(own_tests
  PRECOMPILED tests/addons/own_raft/own/own_test.h
  answer_test.cc
  bad_input_test.cc
  disk_test.cc
  recording_test.cc
  run_test.cc
  LIBS session own recording_generated)
