raftarium_test(failure_claims_tests
  failure_claims.cc
  failure_test.cc
  LIBS claims chain_claims script)
