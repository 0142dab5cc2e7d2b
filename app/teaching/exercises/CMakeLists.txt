raftarium_library(exercises COLD
  about_logs.cc
  chance.cc
  generator.cc
  own_logs.cc
  practice.cc
  sheets.cc
  you_are_the_node.cc)
target_link_libraries(exercises PUBLIC drawn desk_picture PRIVATE lesson step)
