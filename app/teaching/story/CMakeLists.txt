raftarium_library(story COLD
  chronicle.cc
  command_words.cc
  cutting.cc
  document.cc
  document_questions.cc
  document_run.cc
  draft.cc
  glance.cc
  moment.cc
  outline.cc
  played.cc
  questions.cc
  source.cc
  tasks.cc
  telling.cc
  way_in.cc)
target_link_libraries(story PUBLIC lesson step PRIVATE explain why)
