raftarium_library(why COLD
  PRECOMPILED app/simulation/session/session.h
  answer.cc
  ballots.cc
  bearing.cc
  breaches.cc
  catching_up.cc
  copies.cc
  elections.cc
  entries.cc
  last_leader.cc
  logs.cc
  members.cc
  moment.cc
  needs.cc
  origins.cc
  own_search.cc
  question.cc
  repairs.cc
  requests.cc
  run_file.cc
  trace_moment.cc
  unreported.cc
  way_on.cc
)
target_link_libraries(why PUBLIC drawn experiment explain trace_run words session scenario sim)
