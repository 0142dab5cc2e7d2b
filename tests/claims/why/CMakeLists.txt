raftarium_test(why_claims_tests
  causes_test.cc
  why_test.cc
  LIBS why own_explaining why_claims claims)
raftarium_test_library(why_claims
  causes.cc
  copies.cc
  derived.cc
  elections.cc
  entries.cc
  obstacles.cc
  reading.cc
  requests.cc
  unreported.cc
  values.cc
  votes.cc
  ways.cc
  LIBS chain_claims claims)
raftarium_test_library(chain_claims beliefs.cc chains.cc LIBS claims)
