# The presets release, dev and asan compile several folders of `app` as one file, a bundle. Each file less saves reading the
# standard library's headers and optimising its templates once more. `raft`, `kv` and `storage` stay libraries.

# How hard a bundle is optimised. The simulation needs all of -O2: WARM would slow it by an eighth.
set(options_HOT)
# Without the passes of -O2 that gain least in this code, g++ takes an eighth less time.
set(options_WARM $<$<CXX_COMPILER_ID:GNU>:--param=early-inlining-insns=2 --param=max-inline-insns-single=30
  -fno-devirtualize-speculatively -fno-thread-jumps -fno-tree-pre -fno-code-hoisting -fno-gcse -fno-schedule-insns2 -fno-ipa-icf>)
# The program spends little time here. This takes a third less time to compile.
set(options_COLD $<$<CONFIG:Release>:-Os> ${options_WARM})

# bundle(NAME HOT|WARM|COLD LIBRARY[/PATH]...): moves their sources into one unity build.
# A library keeps the sources that are generated or have options of their own, and still names its dependencies.
function(bundle name heat)
  add_library(${name} OBJECT ${PROJECT_BINARY_DIR}/nothing.cc)
  foreach(part ${ARGN})
    string(REGEX MATCH "^([^/]+)(.*)$" _ ${part})
    set(library ${CMAKE_MATCH_1})
    if(NOT TARGET ${library})
      continue()
    endif()
    get_target_property(folder ${library} SOURCE_DIR)
    set(wanted ${folder}${CMAKE_MATCH_2})
    if(NOT EXISTS ${wanted})
      message(FATAL_ERROR "cmake/bundles.cmake names ${wanted}, which does not exist")
    endif()
    get_target_property(sources ${library} SOURCES)
    set(kept ${PROJECT_BINARY_DIR}/nothing.cc)
    foreach(source ${sources})
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder})
      cmake_path(IS_PREFIX wanted ${source} is_wanted)
      get_source_file_property(options ${source} DIRECTORY ${folder} COMPILE_OPTIONS)
      get_source_file_property(alone ${source} DIRECTORY ${folder} SKIP_UNITY_BUILD_INCLUSION)
      if(is_wanted AND NOT options AND NOT alone)
        target_sources(${name} PRIVATE ${source})
      else()
        list(APPEND kept ${source})
      endif()
    endforeach()
    list(REMOVE_DUPLICATES kept)
    set_target_properties(${library} PROPERTIES SOURCES "${kept}")
    target_include_directories(${name} SYSTEM PRIVATE
      $<FILTER:$<TARGET_PROPERTY:${library},INCLUDE_DIRECTORIES>,EXCLUDE,^${root_pattern}$>)
    target_compile_definitions(${name} PRIVATE $<TARGET_PROPERTY:${library},COMPILE_DEFINITIONS>)
  endforeach()
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE raftarium_warnings recording_generated $<TARGET_NAME_IF_EXISTS:glad>)
  # g++ then collects its garbage seldom, and still needs no more than 2 GB.
  target_compile_options(${name} PRIVATE ${options_${heat}}
    $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=900000 --param=ggc-min-expand=40>)
endfunction()

# Our own headers are no system headers: their warnings count.
string(REGEX REPLACE "[^A-Za-z0-9/]" "." root_pattern "${PROJECT_SOURCE_DIR}")
file(CONFIGURE OUTPUT nothing.cc CONTENT "")

# These come first, because the first bundle that names a source gets it. They write JSON and other files.
set(cold_parts bench/bench.cc session/difference.cc session/disk_images.cc session/growing_recording.cc session/journal.cc
  session/link.cc session/link_file.cc session/narration.cc session/run_scenario.cc session/scenario_text.cc session/state_json.cc
  explore/interaction.cc explore/interaction_trace.cc explore/job.cc explore/question.cc explore/schedule.cc)
bundle(cold_bundle COLD ${cold_parts} files own scenario interact core_check fuzz lesson progress puzzle room host pages desk
  raftarium_cli)
bundle(simulation_bundle HOT characters sim check session explore bench readers/plain_json.cc readers/trace_lines.cc)
bundle(pictures_bundle WARM words fact_words readers scene explain presenting exporter ui/widgets)
bundle(window_bundle COLD ui ui_window wall)
# The linker keeps the first copy of a template that it finds, so the hot bundle comes first.
set(RAFTARIUM_BUNDLE_TARGETS simulation_bundle pictures_bundle window_bundle cold_bundle)
target_link_libraries(raftarium PRIVATE ${RAFTARIUM_BUNDLE_TARGETS})
