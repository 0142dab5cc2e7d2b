raftarium_library(fuzz COLD
  campaign.cc
  healing.cc
  nemesis.cc
  plan.cc
  pool.cc
  report.cc
  shrink.cc
  shrink_run.cc
)
target_link_libraries(fuzz PUBLIC session PRIVATE os)
