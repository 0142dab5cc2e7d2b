raftarium_library(story COLD
  ask_elections.cc
  ask_violations.cc
  ask_writes.cc
  asker.cc
  chronicle.cc
  command_words.cc
  cutting.cc
  document.cc
  document_questions.cc
  document_run.cc
  draft.cc
  entry_lives.cc
  moment.cc
  outline.cc
  passage.cc
  played.cc
  questions.cc
  source.cc
  standing.cc
  tasks.cc
  telling.cc
  violation_words.cc
  way_in.cc
  wording.cc
  write_words.cc)
target_link_libraries(story PUBLIC lesson step PRIVATE explain why)
