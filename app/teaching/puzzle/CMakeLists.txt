raftarium_library(puzzle COLD
  check.cc
  game.cc
  library.cc
  parse.cc
  standing.cc
  text_play.cc
)
target_link_libraries(puzzle PUBLIC explore lesson session PRIVATE characters)
