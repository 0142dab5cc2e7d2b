raftarium_library(drawn
  drawing.cc
  fates.cc
  futures.cc
  occurrence.cc
  past.cc
  reader.cc
  row.cc
  witness.cc)
target_link_libraries(drawn PUBLIC scenario sim words PRIVATE characters)
