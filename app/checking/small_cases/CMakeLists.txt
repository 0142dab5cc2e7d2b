raftarium_library(small_cases COLD
  case.cc
  cluster.cc
  follower_stories.cc
  group.cc
  judge.cc
  log_pairs.cc
  mirror.cc
  moves.cc
  trial.cc
  voter_stories.cc)
target_link_libraries(small_cases PUBLIC own words PRIVATE sim)
