raftarium_library(wall COLD
  invitation.cc
  room_words.cc
)
target_link_libraries(wall PUBLIC host scene)
