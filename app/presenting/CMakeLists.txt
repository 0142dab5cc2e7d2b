raftarium_library(presenting
  PRECOMPILED app/simulation/session/session.h
  caption.cc
  drawn_board.cc
  drawn_logs.cc
  drawn_ring.cc
  file_kind.cc
  lecture.cc
  movement.cc
  offers.cc
  pictures.cc
  proof.cc
  stage.cc
  way_in.cc
  wrong_file.cc
)
target_link_libraries(presenting PUBLIC drawn exercises explain lesson scene session step story)
