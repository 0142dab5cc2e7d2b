raftarium_test(words_tests
  phrase_test.cc reason_test.cc
  tr_test.cc
  LIBS fact_words)
