raftarium_library(why COLD
  PRECOMPILED app/simulation/session/session.h
  answer.cc
  ballots.cc
  copies.cc
  elections.cc
  entries.cc
  moment.cc
  origins.cc
  question.cc
  requests.cc
  run_file.cc
  way_on.cc
)
target_link_libraries(why PUBLIC drawn explain words session scenario sim)
