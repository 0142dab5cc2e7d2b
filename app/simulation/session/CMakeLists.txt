# A browser starts no processes.
set(child child.cc)
if(EMSCRIPTEN)
  set(child child_within.cc)
endif()

raftarium_library(session
  PRECOMPILED app/simulation/session/session_state.h
  ${child}
  answers.cc
  carried_core.cc
  difference.cc
  disk_images.cc
  execution.cc
  fact_window.cc
  folder_boot.cc
  folder_keeper.cc
  folder_repair.cc
  folder_writer.cc
  growing_recording.cc
  halts.cc
  history_follower.cc
  journal.cc
  line.cc
  link.cc
  link_file.cc
  milestones.cc
  narration.cc
  next_set.cc
  own_program.cc
  printed.cc
  record_file.cc
  record_log.cc
  recording.cc
  recording_file.cc
  recording_write.cc
  replace_branch.cc
  replay.cc
  run_end.cc
  run_scenario.cc
  savepoint.cc
  scenario_run.cc
  scenario_text.cc
  session.cc
  session_branches.cc
  session_decisions.cc
  session_marks.cc
  session_memory.cc
  session_seek.cc
  set_aside.cc
  state_json.cc
  stored_set.cc
  target.cc
  timeline.cc
  trail.cc
  transcriber.cc
  walk.cc
  world.cc)

# The records of a recording.
raftarium_messages(recording_generated recording.proto .)

target_link_libraries(session
  PUBLIC characters check decisions files scenario sim
  PRIVATE os recording_generated ZLIB::ZLIB nlohmann_json::nlohmann_json)
