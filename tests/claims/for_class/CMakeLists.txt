raftarium_test_library(class_claims class_claims.cc LIBS claims presenting)
raftarium_test_library(caption_claims caption_claims.cc LIBS claims)

raftarium_test(class_claims_tests
  class_test.cc
  drag_test.cc
  headline_test.cc
  LIBS claims caption_claims class_claims presenting)
