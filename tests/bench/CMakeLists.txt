# Programs that measure; no tests, since no figure is asserted.
add_executable(snapshot_bench EXCLUDE_FROM_ALL snapshot_bench.cc)
target_include_directories(snapshot_bench PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(snapshot_bench PRIVATE sim raftarium_warnings)

if(TARGET ui)
  add_executable(room_frames EXCLUDE_FROM_ALL room_frames.cc ${PROJECT_SOURCE_DIR}/tests/ui/harness.cc)
  target_include_directories(room_frames PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(room_frames PRIVATE ui source_tree raftarium_warnings)
endif()
