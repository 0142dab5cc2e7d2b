raftarium_test(headline_claims_tests
  situation_claims.cc
  situation_test.cc
  LIBS claims explain presenting)
