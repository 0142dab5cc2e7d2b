# Compiles each folder as one file, so that an edit compiles only its folder again. The folders of a group of optimisation.cmake share
# a precompiled header.

# raftarium_precompiled(NAME HEADERS header... [OPTIONS option...] [LIBS library...]): a header for target_precompile_headers(REUSE_FROM).
# A target that uses it needs the same options.
function(raftarium_precompiled name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "HEADERS;OPTIONS;LIBS")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/nothing.cc)
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
  # Nearly every folder includes these.
  set(standard algorithm array chrono cmath deque filesystem functional map memory optional set span string variant vector)
  list(TRANSFORM standard REPLACE "^(.+)$" "<\\1>")
  list(TRANSFORM arg_HEADERS REPLACE "^(.+)$" "<\\1>")
  target_precompile_headers(${name} PRIVATE ${standard} ${arg_HEADERS})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${name} PRIVATE ${arg_OPTIONS})
  target_link_libraries(${name} PRIVATE raftarium_warnings ${arg_LIBS})
endfunction()

# Each file costs some seconds for the templates that all use. So the small folders that match one of these patterns are compiled
# together. Keep each file under half a minute, because an edit compiles all of it again.
set(joined_folders
  "app/checking/drawn"
  "app/export"
  "app/front_ends/window/(common|shell)"
  "app/front_ends/window/features/(draw_logs|story)"
  "app/front_ends/window/features/(lectures|sharing|welcome)"
  "app/front_ends/window/features/lessons"
  "app/front_ends/window/features/step"
  "app/front_ends/window/features/watch/pages"
  "app/front_ends/window/features/watch"
  "app/front_ends/window(/platform)?$"
  "app/presenting/(acting|for_class|for_desk|live)"
  "app/teaching/story/(document|drafting)"
  "app/teaching/story/(played|points|questions|telling)")

# raftarium_units(TARGET [MOST_SOURCES count]): makes one file of each of its folders, or several if the folder has more sources.
function(raftarium_units target)
  cmake_parse_arguments(arg "" "MOST_SOURCES" "" ${ARGN})
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(base ${target} SOURCE_DIR)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cc$")
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${base})
    cmake_path(IS_PREFIX PROJECT_BINARY_DIR ${source} generated)
    get_source_file_property(options ${source} TARGET_DIRECTORY ${target} COMPILE_OPTIONS)
    get_source_file_property(alone ${source} TARGET_DIRECTORY ${target} SKIP_UNITY_BUILD_INCLUSION)
    if(generated OR options OR alone)
      set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
      continue()
    endif()
    cmake_path(GET source PARENT_PATH folder)
    file(RELATIVE_PATH unit ${PROJECT_SOURCE_DIR} ${folder})
    foreach(pattern ${joined_folders})
      if(unit MATCHES "^${pattern}")
        set(unit ${pattern})
        break()
      endif()
    endforeach()
    string(MAKE_C_IDENTIFIER ${unit} unit)
    if(arg_MOST_SOURCES)
      list(APPEND seen_in_${unit} ${source})
      list(LENGTH seen_in_${unit} count)
      math(EXPR part "(${count} - 1) / ${arg_MOST_SOURCES} + 1")
      string(APPEND unit _${part})
    endif()
    set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()

raftarium_precompiled(simulation_header OPTIONS ${options_HOT}
  HEADERS app/simulation/cluster/command.h app/simulation/cluster/fact.h app/simulation/cluster/view.h)
raftarium_precompiled(pictures_header OPTIONS ${options_WARM} HEADERS app/pictures/scene/display_list.h app/simulation/session/session.h)
raftarium_precompiled(cold_header OPTIONS ${options_COLD} HEADERS app/simulation/session/session.h app/support/words/tr.h)
if(TARGET ui)
  raftarium_precompiled(window_header OPTIONS ${options_COLD} LIBS raftarium::imgui
    HEADERS app/front_ends/window/common/panels.h app/presenting/sight.h app/simulation/session/session.h app/teaching/lesson/walkthrough.h)
endif()
# These include none of those headers, and should not be compiled again when one changes.
set(below_the_headers characters words files own own_process interact room wall)
# The answers are reworded often, and each of their sources compiles in a moment.
set(most_sources_of_why 3)

# A part of a library becomes a target of its own, because CMake joins only sources that have the same options.
function(add_to_group group heat library path)
  set(target ${library})
  if(path)
    set(target ${library}_${group})
    if(NOT TARGET ${target})
      add_library(${target} OBJECT)
      target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
      get_target_property(used ${library} LINK_LIBRARIES)
      target_link_libraries(${target} PRIVATE ${used})
      target_sources(${library} PRIVATE $<TARGET_OBJECTS:${target}>)
    endif()
    take_sources(sources ${library} ${path})
    target_sources(${target} PRIVATE ${sources})
  endif()
  target_compile_options(${target} PRIVATE ${options_${heat}})
  set_property(GLOBAL APPEND PROPERTY targets_of_${group} ${target})
endfunction()

function(finish_groups)
  foreach(group ${ARGN})
    get_property(targets GLOBAL PROPERTY targets_of_${group})
    list(REMOVE_DUPLICATES targets)
    foreach(target ${targets})
      raftarium_units(${target} MOST_SOURCES ${most_sources_of_${target}})
      if(NOT target IN_LIST below_the_headers)
        target_precompile_headers(${target} REUSE_FROM ${group}_header)
      endif()
    endforeach()
    if(group MATCHES "simulation|pictures")
      set_property(GLOBAL APPEND PROPERTY fast_targets ${targets})
    endif()
  endforeach()
  raftarium_fast_objects(objects raftarium_cli)
  target_sources(raftarium PRIVATE ${objects})
endfunction()

# raftarium_fast_objects(OUT LIBRARY...): the well optimised objects among all that these libraries need. A program links them first,
# because the linker keeps the first copy of a template that it finds.
function(raftarium_fast_objects out)
  set(needed)
  set(waiting ${ARGN})
  while(waiting)
    list(POP_FRONT waiting library)
    string(REGEX REPLACE "^Raftarium::" "" library "${library}")
    if(TARGET "${library}" AND NOT library IN_LIST needed)
      list(APPEND needed ${library} ${library}_simulation ${library}_pictures)
      get_property(used TARGET ${library} PROPERTY LINK_LIBRARIES)
      list(APPEND waiting ${used})
    endif()
  endwhile()
  get_property(fast GLOBAL PROPERTY fast_targets)
  set(objects)
  foreach(target raft kv storage ${fast})
    if(target IN_LIST needed)
      list(APPEND objects $<TARGET_OBJECTS:${target}>)
    endif()
  endforeach()
  set(${out} ${objects} PARENT_SCOPE)
endfunction()
