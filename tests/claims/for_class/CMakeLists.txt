raftarium_test(class_claims_tests
  class_claims.cc
  class_test.cc
  headline_test.cc
  LIBS claims presenting)
