set(pool pool.cc)
if(EMSCRIPTEN)
  set(pool pool_within.cc)
endif()

raftarium_library(fuzz COLD
  campaign.cc
  healing.cc
  nemesis.cc
  plan.cc
  ${pool}
  report.cc
  shrink.cc
)
target_link_libraries(fuzz PUBLIC session PRIVATE experiment os)
