raftarium_library(small_cases COLD
  candidate_stories.cc
  case.cc
  cluster.cc
  follower_stories.cc
  group.cc
  judge.cc
  leader_judge.cc
  leader_stories.cc
  log_pairs.cc
  mirror.cc
  moves.cc
  reply_groups.cc
  trial.cc
  voter_stories.cc)
target_link_libraries(small_cases PUBLIC own words PRIVATE sim)
