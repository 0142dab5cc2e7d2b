raftarium_test(words_tests
  phrase_test.cc reason_test.cc teller_test.cc
  tr_test.cc
  LIBS teller)
