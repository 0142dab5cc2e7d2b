raftarium_library(presenting
  PRECOMPILED app/simulation/session/session.h
  acting/overlay.cc
  acting/rewiring.cc
  branches.cc
  caption.cc
  controls.cc
  drawn_board.cc
  drawn_logs.cc
  drawn_ring.cc
  file_kind.cc
  for_class/class_scene.cc
  for_class/client_content.cc
  for_class/close_ups.cc
  for_class/content.cc
  for_class/count_content.cc
  for_class/deck.cc
  for_class/free_play.cc
  for_class/log_content.cc
  for_class/message_content.cc
  for_class/named_entries.cc
  for_class/message_inside.cc
  for_class/node_inside.cc
  for_class/node_inside_words.cc
  for_class/shown_values.cc
  for_class/step_picture.cc
  for_class/subject.cc
  for_class/verdict_words.cc
  for_class/violation_content.cc
  headliner.cc
  idle_skip.cc
  lecture.cc
  live/class_headline.cc
  live/class_offers.cc
  live/class_skip.cc
  live/fresh_start.cc
  live/news_words.cc
  live/next_headline.cc
  live/snapshot_remark.cc
  live/stale_read.cc
  live/wall_names.cc
  movement.cc
  nearby_commands.cc
  offers.cc
  own_lecture/lecture_draft.cc
  own_lecture/scene_facts.cc
  own_lecture/scene_files.cc
  own_lecture/scene_preview.cc
  pictures.cc
  proof.cc
  quick_offers.cc
  scene_script.cc
  sequence_reading.cc
  sight.cc
  slide_check.cc
  stage.cc
  way_in.cc
  wrong_file.cc
)
target_link_libraries(presenting PUBLIC class_picture drawn exercises explain lesson scene session step story why)

# Story's start is a library of its own, because the lessons' pages do not need it.
raftarium_library(choosing COLD
  choosing/card_work.cc
  choosing/offer_words.cc
  choosing/story_offer.cc
)
target_link_libraries(choosing PUBLIC presenting shortening)
