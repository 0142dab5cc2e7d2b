raftarium_library(node_page
  node_database.cc
  node_page.cc
)
target_link_libraries(node_page PUBLIC explain PRIVATE storage)
