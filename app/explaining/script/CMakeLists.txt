raftarium_library(script COLD
  PRECOMPILED app/simulation/session/session.h
)
target_link_libraries(script PUBLIC experiment explain step why words session scenario sim PRIVATE files os own)
