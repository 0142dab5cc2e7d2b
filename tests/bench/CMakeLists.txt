# Programs that measure; no tests, since no figure is asserted.
raftarium_tool(snapshot_bench EXCLUDE_FROM_ALL snapshot_bench.cc LIBS sim)

if(TARGET ui)
  raftarium_tool(room_frames EXCLUDE_FROM_ALL room_frames.cc ${PROJECT_SOURCE_DIR}/tests/ui/harness.cc LIBS ui source_tree)
endif()
