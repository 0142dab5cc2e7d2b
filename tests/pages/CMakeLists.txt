raftarium_test(pages_tests
  article_test.cc
  free_play_test.cc
  practising_test.cc
  reading_test.cc
  LIBS pages)
