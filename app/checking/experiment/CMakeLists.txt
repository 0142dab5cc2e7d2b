raftarium_library(experiment COLD
  PRECOMPILED app/simulation/session/session.h
  known_faults.cc
  program_copy.cc
  replay.cc
  same_course.cc
  same_violation.cc
  script.cc
  search.cc
  thinning.cc
)
target_link_libraries(experiment PUBLIC session)
