raftarium_library(why COLD
  PRECOMPILED app/simulation/session/session.h
  answer.cc
  ballots.cc
  bearing.cc
  breaches.cc
  catching_up.cc
  chain_words.cc
  copies.cc
  elections.cc
  entries.cc
  expected.cc
  logs.cc
  members.cc
  missing.cc
  moment.cc
  needs.cc
  other_run.cc
  own_search.cc
  past.cc
  question.cc
  ranking.cc
  repairs.cc
  requests.cc
  run_file.cc
  unreported.cc
  values.cc
  walk.cc
  way_on.cc
)
target_link_libraries(why PUBLIC drawn experiment explain words session scenario sim)
