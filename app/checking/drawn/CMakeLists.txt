raftarium_library(drawn
  answers.cc
  drawing.cc
  edit.cc
  fates.cc
  futures.cc
  occurrence.cc
  past.cc
  reader.cc
  row.cc
  starts.cc
  witness.cc)
target_link_libraries(drawn PUBLIC scenario sim words PRIVATE characters)
