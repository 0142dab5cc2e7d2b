set(pool pool.cc)
if(EMSCRIPTEN)
  set(pool pool_within.cc)
endif()

raftarium_library(fuzz COLD
  assumptions.cc
  campaign.cc
  dice.cc
  healing.cc
  nemesis.cc
  plan.cc
  ${pool}
  reached.cc
  report.cc
  shrink.cc
  swarm.cc
)
target_link_libraries(fuzz PUBLIC session PRIVATE experiment os)
