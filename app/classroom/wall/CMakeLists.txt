raftarium_library(wall COLD
  frame.cc
  room_screens.cc
  sheet.cc
  words.cc
)
target_link_libraries(wall PUBLIC host lesson scene PRIVATE explain)
