set(folders
  support/os support/characters support/files support/words
  simulation/models simulation/own_core simulation/cluster simulation/analysis simulation/teller
  simulation/checks simulation/scenario simulation/decisions simulation/session
  checking/readers checking/interact checking/explore checking/experiment checking/fuzz addons/own_raft/small_cases addons/own_raft/core_check checking/drawn
  checking/file_kinds
  teaching/lesson teaching/progress teaching/puzzle teaching/exercises teaching/story teaching/story_cards teaching/own_lecture
  pictures/scene pictures/signs pictures/log_table pictures/desk_picture pictures/class_picture pictures/log_drawings
  explaining/explain addons/own_raft/trace_run explaining/node_page explaining/why explaining/step explaining/script
  presenting export
  addons/room/room addons/room/host addons/room/wall addons/room/network
  front_ends/pages front_ends/window addons/room/desk front_ends/bench front_ends/cli)
if(EMSCRIPTEN)
  # WebAssembly cannot listen for phones, and its times are not those of the core.
  list(REMOVE_ITEM folders front_ends/bench addons/room/network addons/room/desk)
  list(APPEND folders front_ends/web front_ends/node)
elseif(NOT TARGET raftarium::imgui)
  # The command line then has no pictures of the window.
  list(REMOVE_ITEM folders front_ends/window)
endif()
foreach(folder ${folders})
  add_subdirectory(${folder})
endforeach()
