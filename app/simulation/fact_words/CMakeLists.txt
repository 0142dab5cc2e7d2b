raftarium_library(fact_words
  difference.cc
  labels.cc
  narrate.cc
  note.cc)
target_link_libraries(fact_words PUBLIC analysis words sim PRIVATE characters)
