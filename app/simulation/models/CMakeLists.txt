raftarium_library(models models.cc)
target_link_libraries(models PUBLIC raft)
