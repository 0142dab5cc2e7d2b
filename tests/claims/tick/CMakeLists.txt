raftarium_test(tick_claims_tests
  tick_claims.cc
  tick_test.cc
  LIBS claims step)
