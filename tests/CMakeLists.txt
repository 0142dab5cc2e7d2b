include(GoogleTest)

# The only object that knows where the tree lies: all others are the same in every clone, for ccache.
add_library(source_tree STATIC source_tree.cc)
target_include_directories(source_tree PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(source_tree PRIVATE RAFTARIUM_SOURCE_TREE="${PROJECT_SOURCE_DIR}")
target_link_libraries(source_tree PRIVATE raftarium_warnings)

add_library(test_main STATIC main.cc)
target_include_directories(test_main PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(test_main PUBLIC GTest::gtest PRIVATE raftarium_warnings)

# raftarium_tool(NAME sources... LIBS libs...): an executable that tests or measures these libraries.
function(raftarium_tool name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBS")
  add_executable(${name} ${arg_UNPARSED_ARGUMENTS})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE ${arg_LIBS} raftarium_warnings)
  list(GET arg_LIBS 0 tested)
  if(RAFTARIUM_BUNDLE_TARGETS AND NOT tested MATCHES "^(raft|kv|storage)$")
    # The bundles call each other, so an executable needs all of them. raftarium_cli names their libraries.
    target_link_libraries(${name} PRIVATE ${RAFTARIUM_BUNDLE_TARGETS} raftarium_cli)
    # The sanitizers watch the bundles. The test's own code compiles a third faster without them.
    target_compile_options(${name} PRIVATE $<$<BOOL:${RAFTARIUM_SANITIZE}>:-fno-sanitize=all>)
  endif()
endfunction()

# Built by folder, all tests share three precompiled headers: for the libraries, for the program and for the window.
if(COMMAND raftarium_precompiled)
  raftarium_precompiled(core_tests_header HEADERS gtest/gtest.h OPTIONS -O0 LIBS GTest::gtest)
  raftarium_precompiled(app_tests_header HEADERS gtest/gtest.h app/simulation/session/session.h OPTIONS -O0 LIBS GTest::gtest)
  if(TARGET ui)
    raftarium_precompiled(window_tests_header HEADERS gtest/gtest.h tests/ui/harness.h OPTIONS -O0 LIBS GTest::gtest raftarium::imgui)
  endif()
endif()

# What is tested is optimised as the program is; the tests' own code runs once and is compiled each time.
function(compile_as_tests name tested own_header)
  target_compile_options(${name} PRIVATE -O0)
  get_target_property(sources ${name} SOURCES)
  list(LENGTH sources count)
  if(COMMAND raftarium_precompiled)
    set(header app_tests_header)
    if(tested MATCHES "^ui")
      set(header window_tests_header)
    elseif(tested MATCHES "^(raft|kv|storage|os|characters|interact)$")
      set(header core_tests_header)
    endif()
    target_precompile_headers(${name} REUSE_FROM ${header})
    raftarium_units(${name} MOST_SOURCES 13)
  elseif(count GREATER 2 AND NOT CMAKE_UNITY_BUILD)
    target_precompile_headers(${name} PRIVATE <gtest/gtest.h>)
    if(own_header)
      target_precompile_headers(${name} PRIVATE <${own_header}>)
    endif()
  endif()
endfunction()

# raftarium_test_library(NAME sources... LIBS libs...): code that several test programs use.
function(raftarium_test_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "LIBS")
  raftarium_library(${name} ${arg_UNPARSED_ARGUMENTS})
  target_link_libraries(${name} PUBLIC ${arg_LIBS} PRIVATE GTest::gtest)
  list(GET arg_LIBS 0 tested)
  compile_as_tests(${name} ${tested} "")
endfunction()

# raftarium_test(NAME sources... LIBS libs... [PRECOMPILED header]): one executable of a folder's tests. The first library is the one
# that is tested. The header is precompiled when each source is compiled alone. Tests are listed by the executable when ctest runs,
# and have its name as their label.
function(raftarium_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "PRECOMPILED" "LIBS")
  list(GET arg_LIBS 0 tested)
  set(compiled ${name})
  if(COMMAND raftarium_fast_objects)
    # CMake links a program's own sources first. Their unoptimised copies of templates would then slow down what is tested.
    set(compiled ${name}_objects)
    add_library(${compiled} OBJECT ${arg_UNPARSED_ARGUMENTS})
    target_include_directories(${compiled} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(${compiled} PRIVATE ${arg_LIBS} GTest::gtest raftarium_warnings)
    raftarium_fast_objects(fast ${arg_LIBS})
    raftarium_tool(${name} ${fast} $<TARGET_OBJECTS:${compiled}> LIBS ${arg_LIBS} source_tree test_main)
  else()
    raftarium_tool(${name} ${arg_UNPARSED_ARGUMENTS} LIBS ${arg_LIBS} source_tree test_main)
  endif()
  compile_as_tests(${compiled} ${tested} "${arg_PRECOMPILED}")
  if(MIMALLOC_LIBRARY AND NOT tested MATCHES "^(raft|kv|storage|os)$")
    target_link_libraries(${name} PRIVATE ${MIMALLOC_LIBRARY}) # as the program does
  endif()
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST ${tests_left_out} PROPERTIES LABELS ${name})
  # scripts/test reads the sources to learn which program has a test, before that program is built.
  set(sources)
  foreach(source ${arg_UNPARSED_ARGUMENTS})
    cmake_path(ABSOLUTE_PATH source)
    list(APPEND sources ${source})
  endforeach()
  set_property(GLOBAL APPEND_STRING PROPERTY test_programs "${name};${sources}\n")
endfunction()

# quick(NAME...): `scripts/test` without arguments runs these tests, or all tests of these programs. They may need only the packages
# of the group `quick`.
function(quick)
  foreach(name ${ARGN})
    if(TEST ${name})
      set_property(TEST ${name} APPEND PROPERTY LABELS quick)
    else()
      set_property(GLOBAL APPEND_STRING PROPERTY quick_programs "${name}\n")
    endif()
  endforeach()
endfunction()

# Many of the long tests also try a trace, an own core or a room. So a build that lacks an add-on has only the quick tests.
set(folders os raft characters interact storage kv sim check scenario session lesson story claims step ui stored cli tidy ui_smoke)
string(COMPARE EQUAL "${addons}" "${known_addons}" has_all_addons)
if(has_all_addons)
  list(APPEND folders words lab progress puzzle fuzz paper explore drawn choosing scene explain why decisions analysis class_picture script
    export pages commands fuzzers library limits npm addons/own_raft addons/room bench)
else()
  list(APPEND folders absent)
  # These quick tests open a trace or start an own core, too.
  set(tests_left_out
    Following.TwoEntriesWithOneIndexAndTermHaveAWayEach
    OwnCoreStory.*
    OwnPoint.AValueThatNothingHasSetMakesNoLesson
    Step.ATraceShowsItsLine
    StepByDecision.RightAndLeftVisitTheEventsOfTheRecord
    TableInStep.AClickOnOneOfTwoEntriesWithOneIndexAndTermAsksAboutIt
    TableInStep.AnOwnCore*
    TableInStep.ATraceCountsOnlyTheViolationsSoFar
    TableInStep.NoLaterEventHasLedToAValueAndNoTooltipCoversTheAnswer
    TableInStep.WhatATraceDoesNotReportIsADash
    Window.OpenSaysWhatAWrongFileIsAndWhatItTakes)
  list(JOIN tests_left_out : tests_left_out)
  set(tests_left_out TEST_FILTER -${tests_left_out})
endif()
foreach(folder ${folders})
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

get_property(programs GLOBAL PROPERTY test_programs)
file(WRITE ${PROJECT_BINARY_DIR}/test_programs.txt "${programs}")
get_property(programs GLOBAL PROPERTY quick_programs)
file(WRITE ${PROJECT_BINARY_DIR}/quick_programs.txt "${programs}")
