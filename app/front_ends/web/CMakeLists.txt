# Both programs need this. It is no archive, because only JavaScript calls its functions.
add_library(live_page OBJECT browser.cc live_page.cc)
target_link_libraries(live_page PUBLIC exporter pages PRIVATE raftarium_warnings)
# -O3 would make the programs larger, and slower to load.
target_link_options(live_page INTERFACE -O2
  -sMODULARIZE=1 -sEXPORT_NAME=makeProgram -sENVIRONMENT=web -sALLOW_MEMORY_GROWTH=1 -sINITIAL_MEMORY=64MB
  -sEXPORTED_FUNCTIONS=_malloc,_free -sEXIT_RUNTIME=0 -sDYNAMIC_EXECUTION=0 --no-entry)

# The whole program, with the window.
add_executable(raftarium_web class_state.cc description.cc input.cc kept_lectures.cc main.cc outside.cc page_writer.cc start_page.cc
  tab_state.cc ${PROJECT_SOURCE_DIR}/app/front_ends/window/platform/gl_renderer.cc)
target_link_libraries(raftarium_web PRIVATE live_page ui raftarium_warnings)
target_link_options(raftarium_web PRIVATE -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
  -sFORCE_FILESYSTEM=1 -sEXPORTED_RUNTIME_METHODS=ccall,FS,allocateUTF8,UTF8ToString)

# The site's lessons and puzzles never show the window, so they load a program without it.
add_executable(raftarium_live without_start_page.cc)
target_link_libraries(raftarium_live PRIVATE live_page raftarium_warnings)
# Two more runs of wasm-opt shorten the download on phones.
target_link_options(raftarium_live PRIVATE -sEXPORTED_RUNTIME_METHODS=ccall,allocateUTF8,UTF8ToString -sBINARYEN_EXTRA_PASSES=-Oz)
find_program(WASM_OPT wasm-opt REQUIRED)
add_custom_command(TARGET raftarium_live POST_BUILD
  COMMAND ${WASM_OPT} -Oz raftarium_live.wasm -o raftarium_live.wasm
  WORKING_DIRECTORY $<TARGET_FILE_DIR:raftarium_live>)

# What tests/bench/web_start.py compares with: an empty window of ImGui.
add_executable(empty_web EXCLUDE_FROM_ALL empty.cc)
target_link_libraries(empty_web PRIVATE raftarium::imgui raftarium_warnings)
target_link_options(empty_web PRIVATE -O2
  -sMODULARIZE=1 -sEXPORT_NAME=makeProgram -sENVIRONMENT=web -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
  -sALLOW_MEMORY_GROWTH=1 -sEXPORTED_RUNTIME_METHODS=ccall -sDYNAMIC_EXECUTION=0 --no-entry)
