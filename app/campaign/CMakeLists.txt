raftarium_library(campaign COLD
  campaign.cc
  healing.cc
  nemesis.cc
  plan.cc
  pool.cc
  report.cc
  shrink.cc
  shrink_run.cc
)
target_link_libraries(campaign PUBLIC session)
