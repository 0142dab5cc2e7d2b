raftarium_test(check_tests
  cluster_check_test.cc
  fingerprint_test.cc
  history_watch_test.cc
  linearizability_test.cc
  liveness_test.cc
  properties_test.cc
  row_versions_test.cc
  smallest_test.cc
  LIBS check readers sim)
quick(check_tests)
