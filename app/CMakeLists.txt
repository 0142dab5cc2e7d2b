set(folders characters interact own sim words check scenario session behaviours campaign explore lesson memory puzzle scene reading export ui bench cli)
if(EMSCRIPTEN)
  # What starts other programs stays on the desktop.
  list(REMOVE_ITEM folders behaviours campaign bench cli)
  list(APPEND folders web)
elseif(NOT TARGET raftarium::imgui)
  # Then the command line goes without pictures of the window.
  list(REMOVE_ITEM folders ui)
endif()
foreach(folder ${folders})
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
