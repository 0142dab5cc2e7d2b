add_executable(raftarium_web browser.cc input.cc live_page.cc main.cc outside.cc room_line.cc story.cc ${PROJECT_SOURCE_DIR}/app/front_ends/window/platform/gl_frame.cc)
target_link_libraries(raftarium_web PRIVATE exporter pages ui raftarium_warnings)
# With -O3, a lesson's page would load more than 2 MB.
target_link_options(raftarium_web PRIVATE -O2
  -sMODULARIZE=1 -sEXPORT_NAME=makeProgram -sENVIRONMENT=web
  -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
  -sALLOW_MEMORY_GROWTH=1 -sINITIAL_MEMORY=64MB
  -sFORCE_FILESYSTEM=1 -sEXPORTED_RUNTIME_METHODS=ccall,FS,allocateUTF8,UTF8ToString -sEXPORTED_FUNCTIONS=_malloc,_free
  -sEXIT_RUNTIME=0 -sDYNAMIC_EXECUTION=0 --no-entry)

# What tests/bench/web_start.py compares with: an empty window of ImGui.
add_executable(empty_web EXCLUDE_FROM_ALL empty.cc)
target_link_libraries(empty_web PRIVATE raftarium::imgui raftarium_warnings)
target_link_options(empty_web PRIVATE -O2
  -sMODULARIZE=1 -sEXPORT_NAME=makeProgram -sENVIRONMENT=web -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
  -sALLOW_MEMORY_GROWTH=1 -sEXPORTED_RUNTIME_METHODS=ccall -sDYNAMIC_EXECUTION=0 --no-entry)
