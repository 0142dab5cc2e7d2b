raftarium_test(why_tests
  answers_test.cc
  reasons_test.cc
  campaigns_test.cc
  needs_test.cc
  LIBS why fuzz claims chain_claims)
