# Compiles each group of optimisation.cmake as one file, a bundle. That is the quickest way to build everything once, so the
# downloads and the builds with clang use it. After an edit it is the slowest.

# Our own headers are no system headers: their warnings count.
string(REGEX REPLACE "[^A-Za-z0-9/]" "." root_pattern "${PROJECT_SOURCE_DIR}")

# The library still names its dependencies.
function(add_to_group group heat library path)
  set(bundle ${group}_bundle)
  if(NOT TARGET ${bundle})
    add_library(${bundle} OBJECT ${PROJECT_BINARY_DIR}/nothing.cc)
    target_include_directories(${bundle} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(${bundle} PRIVATE raftarium_warnings recording_generated $<TARGET_NAME_IF_EXISTS:glad>)
    target_compile_options(${bundle} PRIVATE ${options_${heat}})
  endif()
  take_sources(sources ${library} "${path}")
  target_sources(${bundle} PRIVATE ${sources})
  target_sources(${library} PRIVATE ${PROJECT_BINARY_DIR}/nothing.cc)
  target_include_directories(${bundle} SYSTEM PRIVATE
    $<FILTER:$<TARGET_PROPERTY:${library},INCLUDE_DIRECTORIES>,EXCLUDE,^${root_pattern}$>)
  target_compile_definitions(${bundle} PRIVATE $<TARGET_PROPERTY:${library},COMPILE_DEFINITIONS>)
endfunction()

function(finish_groups)
  list(TRANSFORM ARGN APPEND _bundle OUTPUT_VARIABLE bundles)
  list(TRANSFORM bundles REPLACE "^(.+)$" "$<TARGET_NAME_IF_EXISTS:\\1>")
  target_link_libraries(raftarium PRIVATE ${bundles})
  set(RAFTARIUM_BUNDLE_TARGETS ${bundles} PARENT_SCOPE)
endfunction()
