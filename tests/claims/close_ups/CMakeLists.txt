raftarium_test(close_up_claims_tests
  close_up_examples_test.cc
  message_close_up_test.cc
  node_close_up_test.cc
  opened.cc
  LIBS claims class_flaws presenting GTest::gmock)
