raftarium_library(pages COLD
  PRECOMPILED app/simulation/session/session.h
  article.cc
  canvas.cc
  free_play.cc
  html.cc
  inside.cc
  lesson_canvas.cc
  lists.cc
  live.cc
  node_sheet.cc
  page.cc
  practising.cc
  reading.cc
  shell.cc
  slider.cc
  solving.cc
  tables.cc
)
target_link_libraries(pages PUBLIC explain lesson presenting progress puzzle scene session PRIVATE exporter)
