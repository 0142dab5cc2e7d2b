raftarium_test(progress_tests
  file_store_test.cc
  hand_in_test.cc
  learnt_test.cc
  memory_test.cc
  question_test.cc
  schedule_test.cc
  LIBS progress)
