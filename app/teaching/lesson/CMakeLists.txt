raftarium_library(lesson COLD
  attempt.cc
  blocks.cc
  compare.cc
  contents.cc
  cover.cc
  deed.cc
  front_matter.cc
  given_away.cc
  goal_words.cc
  lecturer_notes.cc
  library.cc
  lines.cc
  markdown.cc
  node_names.cc
  older_rules.cc
  other_ways.cc
  parse.cc
  picture_advice.cc
  play.cc
  playlist.cc
  playlist_lines.cc
  rehearsal.cc
  slide_text.cc
  slider_read.cc
  slider_run.cc
  slider_text.cc
  slider_trial.cc
  slider_work.cc
  step_play.cc
  task.cc
  text_play.cc
  trims.cc
  typed.cc
  verdict.cc walkthrough.cc
  wall_figures.cc
  word_search.cc
  terminal_text.cc
)
target_link_libraries(lesson PUBLIC images session PRIVATE PkgConfig::MD4C)

# A library of its own, because the lesson pages have no room for it in their download.
raftarium_library(lesson_outline COLD
  outline/decision.cc
  outline/long_prose.cc
  outline/moving.cc
  outline/outline.cc
  outline/played.cc
  outline/premise.cc
  outline/trimmed_steps.cc
  outline/turns.cc
  outline/wall_check.cc)
target_link_libraries(lesson_outline PUBLIC lesson)
