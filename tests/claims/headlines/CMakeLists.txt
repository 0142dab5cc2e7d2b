raftarium_test_library(situation_claims situation_claims.cc LIBS claims presenting)

raftarium_test(headline_claims_tests
  situation_test.cc
  LIBS claims situation_claims explain presenting)
