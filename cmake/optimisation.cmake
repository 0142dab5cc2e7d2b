# How hard each part of `app` is optimised in a unity build. The parts are compiled folder by folder (folders.cmake), or with
# RAFTARIUM_BUNDLES as four large files (bundles.cmake). What is not named here keeps the options of its CMakeLists.txt.

# The simulation needs all of -O2: WARM would slow it by an eighth.
set(options_HOT)
# Without the passes of -O2 that gain least in this code, g++ takes an eighth less time.
set(options_WARM $<$<CXX_COMPILER_ID:GNU>:--param=early-inlining-insns=2 --param=max-inline-insns-single=30
  -fno-devirtualize-speculatively -fno-thread-jumps -fno-tree-pre -fno-code-hoisting -fno-gcse -fno-schedule-insns2 -fno-ipa-icf>)
# The program spends little time here. This takes a third less time to compile.
set(options_COLD $<$<CONFIG:Release>:-Os> ${options_WARM})
if(NOT RAFTARIUM_BUNDLES)
  # Each folder optimises its own copies of the templates. These options win that time back, and the program gets only a little larger.
  set(cheaper $<$<CXX_COMPILER_ID:GNU>:-fno-ipa-modref -fno-tree-bit-ccp -fno-tree-slsr -fno-tree-reassoc -fno-tree-sink -fno-ssa-backprop
    -fno-shrink-wrap -fno-cprop-registers -fno-dse -fno-ipa-reference -fno-ipa-profile -fno-tree-copy-prop>)
  set(options_COLD $<$<CONFIG:Release>:-O1> ${options_WARM} ${cheaper} $<$<CXX_COMPILER_ID:GNU>:-fno-tree-pta -fno-tree-dominator-opts
    -fno-forward-propagate -fno-if-conversion -fno-if-conversion2 -fno-tree-loop-optimize -fno-move-loop-invariants -fno-tree-ch>)
  list(APPEND options_WARM ${cheaper} $<$<CXX_COMPILER_ID:GNU>:-fno-tree-vrp -fno-ipa-vrp -fno-ipa-sra -fno-partial-inlining>)
endif()

# `app` reports failures as a Result, and catches nothing. So it needs no code that cleans up after an exception.
foreach(heat HOT WARM COLD)
  list(APPEND options_${heat} -fno-exceptions)
endforeach()

# take_sources(OUT LIBRARY PATH): removes from the library its sources below PATH, and returns them. The library keeps those that
# are generated or have options of their own.
function(take_sources out library path)
  get_target_property(folder ${library} SOURCE_DIR)
  set(wanted ${PROJECT_SOURCE_DIR}/app) # an add-on may have added sources from its own folder
  if(path)
    set(wanted ${folder}${path})
  endif()
  if(NOT EXISTS ${wanted})
    message(FATAL_ERROR "cmake/optimisation.cmake names ${wanted}, which does not exist")
  endif()
  get_target_property(sources ${library} SOURCES)
  set(taken)
  set(kept)
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder} OUTPUT_VARIABLE whole)
    cmake_path(IS_PREFIX wanted ${whole} is_wanted)
    get_source_file_property(options ${whole} DIRECTORY ${folder} COMPILE_OPTIONS)
    get_source_file_property(alone ${whole} DIRECTORY ${folder} SKIP_UNITY_BUILD_INCLUSION)
    if(is_wanted AND NOT options AND NOT alone)
      list(APPEND taken ${whole})
    else()
      list(APPEND kept ${source})
    endif()
  endforeach()
  set_target_properties(${library} PROPERTIES SOURCES "${kept}")
  set(${out} ${taken} PARENT_SCOPE)
endfunction()

# A target needs at least one source.
file(CONFIGURE OUTPUT nothing.cc CONTENT "")

if(RAFTARIUM_BUNDLES)
  include(${CMAKE_CURRENT_LIST_DIR}/bundles.cmake)
else()
  include(${CMAKE_CURRENT_LIST_DIR}/folders.cmake)
endif()

# optimise(GROUP HOT|WARM|COLD LIBRARY[/PATH]...)
function(optimise group heat)
  foreach(part ${ARGN})
    string(REGEX MATCH "^([^/]+)(.*)$" _ ${part})
    if(TARGET ${CMAKE_MATCH_1})
      add_to_group(${group} ${heat} ${CMAKE_MATCH_1} "${CMAKE_MATCH_2}")
    endif()
  endforeach()
endfunction()

# The first line that names a source gets it. These sources write JSON and other files.
optimise(cold COLD bench/bench.cc session/difference.cc session/disk_images.cc session/growing_recording.cc session/journal.cc
  session/link.cc session/link_file.cc session/narration.cc session/run_scenario.cc session/scenario_text.cc session/state_json.cc
  explore/interaction.cc explore/interaction_trace.cc explore/job.cc explore/question.cc explore/schedule.cc)
optimise(cold COLD files own own_process scenario interact small_cases core_check experiment fuzz lesson progress puzzle file_kinds own_lecture room host pages desk raftarium_cli)
optimise(cold COLD decisions/core_rules.cc decisions/server_rules.cc decisions/world_rules.cc decisions/rule_values.cc decisions/words.cc
  decisions/follow.cc)
optimise(simulation HOT characters sim analysis check trace_checks decisions session explore bench trace_readers/plain_json.cc trace_readers/trace_lines.cc)
optimise(pictures WARM words teller readers trace_readers scene signs log_table desk_picture class_picture log_drawings explain trace_run node_page presenting exporter ui/widgets)
optimise(window COLD ui ui_window wall)
if(NOT RAFTARIUM_BUNDLES)
  # With the options of a group, these can use its precompiled header.
  optimise(pictures WARM drawn)
  optimise(cold COLD why step script own_explaining lesson_outline story shortening story_cards exercises exercise_files network)
endif()
# The linker keeps the first copy of a template that it finds, so the fastest code comes first.
finish_groups(simulation pictures window cold)
