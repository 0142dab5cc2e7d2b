raftarium_library(analysis
  changes.cc
  clients.cc
  crash.cc
  derived.cc
  elections.cc
  entries.cc
  entry_history.cc
  entry_lives.cc
  facts.cc
  majority.cc
  messages.cc
  moment.cc
  outlook.cc
  reach.cc
  timers.cc
)
target_link_libraries(analysis PUBLIC sim)
