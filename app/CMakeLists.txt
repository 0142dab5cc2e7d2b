set(folders
  support/os support/characters support/files support/words
  simulation/models simulation/own_core simulation/cluster simulation/analysis simulation/teller
  simulation/checks simulation/scenario simulation/decisions simulation/session
  checking/readers checking/interact checking/explore checking/experiment checking/fuzz checking/drawn
  checking/file_kinds
  teaching/lesson teaching/progress teaching/puzzle teaching/exercises teaching/story teaching/story_cards teaching/own_lecture
  pictures/scene pictures/signs pictures/log_table pictures/desk_picture pictures/class_picture pictures/log_drawings
  explaining/explain explaining/node_page explaining/why explaining/step explaining/script
  presenting export
  front_ends/pages front_ends/window front_ends/bench front_ends/cli)
if(EMSCRIPTEN)
  # The times of WebAssembly are not those of the core.
  list(REMOVE_ITEM folders front_ends/bench)
  list(APPEND folders front_ends/web front_ends/node)
elseif(NOT TARGET raftarium::imgui)
  # The command line then has no pictures of the window.
  list(REMOVE_ITEM folders front_ends/window)
endif()
foreach(folder ${folders})
  add_subdirectory(${folder})
endforeach()

# An add-on links itself into the program. In the place of one that is left out, app/absent says that it is missing.
foreach(addon ${known_addons})
  if(addon IN_LIST addons)
    add_subdirectory(addons/${addon})
  else()
    add_subdirectory(absent/${addon})
  endif()
endforeach()
