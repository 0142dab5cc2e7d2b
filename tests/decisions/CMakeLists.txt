raftarium_test(decisions_tests
  follow_test.cc
  record_test.cc
  rules_test.cc
  walk_test.cc
  writes_test.cc
  LIBS why decisions fuzz chain_claims claims)
