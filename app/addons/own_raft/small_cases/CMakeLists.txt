raftarium_library(small_cases COLD
  batch_stories.cc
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
  pair_stories.cc
  reply_groups.cc
  timeout_stories.cc
  trial.cc
  voter_stories.cc)
target_link_libraries(small_cases PUBLIC own words PRIVATE sim)
