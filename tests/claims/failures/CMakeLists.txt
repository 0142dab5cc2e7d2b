raftarium_test(failure_claims_tests
  chain_claims.cc
  failure_claims.cc
  failure_test.cc
  LIBS claims script)
