raftarium_test(analysis_tests
  forecasts_test.cc
  shown_test.cc
  LIBS explain analysis claims)
