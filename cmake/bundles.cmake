# For a user's first build, several folders of `app` are compiled as one file. Each file that is saved saves reading the
# standard library's headers, and optimising the same templates, once more. `raft`, `kv` and `storage` stay libraries.

# bundle(NAME [HOT|COLD] libraries...): moves their sources into one unity build, which is linked into the program.
# A library keeps what is generated or has options of its own, and goes on naming what it depends on.
function(bundle name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "HOT;COLD" "" "")
  add_library(${name} OBJECT)
  foreach(library ${arg_UNPARSED_ARGUMENTS})
    if(NOT TARGET ${library})
      continue()
    endif()
    get_target_property(folder ${library} SOURCE_DIR)
    get_target_property(sources ${library} SOURCES)
    set(kept ${PROJECT_BINARY_DIR}/nothing.cc)
    foreach(source ${sources})
      get_source_file_property(options ${folder}/${source} DIRECTORY ${folder} COMPILE_OPTIONS)
      get_source_file_property(alone ${folder}/${source} DIRECTORY ${folder} SKIP_UNITY_BUILD_INCLUSION)
      if(IS_ABSOLUTE ${source} OR options OR alone)
        list(APPEND kept ${source})
      else()
        target_sources(${name} PRIVATE ${folder}/${source})
      endif()
    endforeach()
    set_target_properties(${library} PROPERTIES SOURCES "${kept}")
    target_include_directories(${name} SYSTEM PRIVATE
      $<FILTER:$<TARGET_PROPERTY:${library},INCLUDE_DIRECTORIES>,EXCLUDE,^${root_pattern}$>)
    target_compile_definitions(${name} PRIVATE $<TARGET_PROPERTY:${library},COMPILE_DEFINITIONS>)
  endforeach()
  get_target_property(sources ${name} SOURCES)
  if(NOT sources)
    target_sources(${name} PRIVATE ${PROJECT_BINARY_DIR}/nothing.cc)
  endif()
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE raftarium_warnings recording_generated $<TARGET_NAME_IF_EXISTS:glad>)
  # With these g++ takes a quarter less time. The simulation would lose an eighth of its speed, so it keeps all of -O2.
  if(NOT arg_HOT)
    target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:GNU>:--param=early-inlining-insns=2
      --param=max-inline-insns-single=30 -fno-devirtualize-speculatively -fno-thread-jumps -fno-tree-pre -fno-code-hoisting
      -fno-gcse -fno-schedule-insns2 -fno-ipa-icf>)
  endif()
  if(arg_COLD)
    target_compile_options(${name} PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()
  target_link_libraries(raftarium PRIVATE ${name})
endfunction()

# Our own headers are no system headers: their warnings count.
string(REGEX REPLACE "[^A-Za-z0-9/]" "." root_pattern "${PROJECT_SOURCE_DIR}")
file(CONFIGURE OUTPUT nothing.cc CONTENT "")

bundle(simulation_bundle HOT characters sim check readers)
bundle(session_bundle HOT session explore bench)
bundle(pictures_bundle words scene explain exporter lesson)
bundle(window_bundle ui)
bundle(cold_bundle COLD os files own scenario interact core_check fuzz progress puzzle ui_window raftarium_cli)
