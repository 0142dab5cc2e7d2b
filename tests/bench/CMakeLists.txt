# Programs that measure; no tests, since no figure is asserted.
raftarium_tool(story_bench EXCLUDE_FROM_ALL story_bench.cc LIBS story exporter)
raftarium_tool(points_bench EXCLUDE_FROM_ALL points_bench.cc LIBS story_cards)
raftarium_tool(lines_bench EXCLUDE_FROM_ALL lines_bench.cc LIBS step source_tree)
raftarium_tool(logs_bench EXCLUDE_FROM_ALL logs_bench.cc LIBS drawn session)
raftarium_tool(rerun_bench EXCLUDE_FROM_ALL rerun_bench.cc LIBS script)
raftarium_tool(skip_bench EXCLUDE_FROM_ALL skip_bench.cc LIBS presenting)
raftarium_tool(snapshot_bench EXCLUDE_FROM_ALL snapshot_bench.cc LIBS sim)
raftarium_tool(step_bench EXCLUDE_FROM_ALL step_bench.cc LIBS step)
raftarium_tool(why_bench EXCLUDE_FROM_ALL why_bench.cc LIBS why)

if(TARGET ui)
  raftarium_tool(editor_bench EXCLUDE_FROM_ALL editor_bench.cc LIBS ui_harness)
  raftarium_tool(room_frames EXCLUDE_FROM_ALL room_frames.cc LIBS ui_harness source_tree)
  raftarium_tool(step_frames EXCLUDE_FROM_ALL step_frames.cc LIBS ui_harness)
  target_link_libraries(step_frames PRIVATE $<$<BOOL:${MIMALLOC_LIBRARY}>:${MIMALLOC_LIBRARY}>) # as the program does
endif()

find_package(simdjson QUIET)
find_path(RAPIDJSON_INCLUDE_DIR rapidjson/reader.h)
if(simdjson_FOUND AND RAPIDJSON_INCLUDE_DIR)
  raftarium_tool(json_readers EXCLUDE_FROM_ALL json_readers.cc LIBS trace_readers simdjson::simdjson)
  target_link_libraries(json_readers PRIVATE $<$<BOOL:${MIMALLOC_LIBRARY}>:${MIMALLOC_LIBRARY}>)
endif()
