raftarium_library(own_lecture COLD
  lecture_draft.cc
  scene_facts.cc
  scene_files.cc
  scene_preview.cc
)
target_link_libraries(own_lecture PUBLIC presenting PRIVATE os)
