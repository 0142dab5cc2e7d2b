raftarium_library(presenting
  PRECOMPILED app/simulation/session/session.h
  caption.cc
  drawn_board.cc
  drawn_logs.cc
  drawn_ring.cc
  file_kind.cc
  for_class/class_scene.cc
  for_class/client_content.cc
  for_class/content.cc
  for_class/count_content.cc
  for_class/deck.cc
  for_class/free_play.cc
  for_class/log_content.cc
  for_class/message_content.cc
  for_class/rule_behind.cc
  for_class/subject.cc
  for_class/violation_content.cc
  lecture.cc
  movement.cc
  offers.cc
  pictures.cc
  proof.cc
  stage.cc
  way_in.cc
  wrong_file.cc
)
target_link_libraries(presenting PUBLIC class_picture drawn exercises explain lesson scene session step story)
