raftarium_test(fuzz_tests
  campaign_test.cc
  pool_test.cc
  shrink_test.cc
  swarm_test.cc
  LIBS fuzz source_tree
)
