raftarium_library(explore
  atlas.cc
  base.cc
  defence.cc
  goal.cc
  hand.cc
  interaction.cc
  interaction_trace.cc
  job.cc
  member.cc
  member_snapshot.cc
  question.cc
  same.cc
  schedule.cc
  search.cc
  world.cc
)
target_link_libraries(explore PUBLIC session interact PRIVATE raftarium::xxhash)
