raftarium_test(live_claims_tests
  controls_test.cc
  deciding_moments_test.cc
  every_press_test.cc
  lecturer.cc
  live_words_test.cc
  questions_test.cc
  what_if_test.cc
  LIBS claims class_claims class_flaws presenting situation_claims source_tree GTest::gmock)
