raftarium_library(teller
  commands.cc
  deeds.cc
  difference.cc
  labels.cc
  narrate.cc
  note.cc
  orders.cc
  reason.cc
  requests.cc
  rule_behind.cc)
target_link_libraries(teller PUBLIC analysis words sim PRIVATE characters)
