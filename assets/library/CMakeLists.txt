# A project that uses Raftarium's libraries. Copy this folder anywhere; docs/library.md explains it.
cmake_minimum_required(VERSION 4.4)
project(three_nodes LANGUAGES CXX)

set(RAFTARIUM_GIT "" CACHE STRING "Raftarium's repository; if empty, an installed Raftarium is used")
set(RAFTARIUM_TAG main CACHE STRING "The tag, branch or commit to take from there")
if(RAFTARIUM_GIT)
  include(FetchContent)
  FetchContent_Declare(Raftarium GIT_REPOSITORY ${RAFTARIUM_GIT} GIT_TAG ${RAFTARIUM_TAG})
  FetchContent_MakeAvailable(Raftarium)
else()
  find_package(Raftarium 0.2 REQUIRED)
endif()

add_executable(three_nodes three_nodes.cc)
target_link_libraries(three_nodes PRIVATE Raftarium::raft Raftarium::kv Raftarium::storage)
