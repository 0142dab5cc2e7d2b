raftarium_test(session_tests child_test.cc
  PRECOMPILED tests/session/session_test.h
  difference_test.cc
  disk_images_test.cc
  docs_test.cc
  examples_test.cc
  fact_window_test.cc
  file_test.cc
  growing_recording_test.cc
  invariants_test.cc
  journal_test.cc
  kept_folder_test.cc
  limits_test.cc
  link_test.cc
  mended_test.cc
  mistakes_test.cc
  new_file_test.cc
  recording_test.cc
  replay_test.cc
  scenario_text_test.cc
  session_test.cc
  text_file_test.cc
  time_test.cc
  trail_test.cc
  state_json_test.cc
  violation_test.cc
  wire_test.cc
  LIBS session readers raft_wire nlohmann_json::nlohmann_json ZLIB::ZLIB)

# A second reader, written from docs/formats.md alone, reads what the program writes.
add_test(NAME session.second_reader
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/second_reader_test.py
          $<TARGET_FILE:raftarium>
          ${PROJECT_SOURCE_DIR}/tests/scenarios/leader_crash.scenario)

# Jumps about in random runs (scripts/checks/jumps), and a session that is made to be killed.
raftarium_tool(session_jumps jumps.cc LIBS session)
raftarium_tool(journal_driver journal_driver.cc LIBS session)
add_test(NAME session.kill
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/kill_test.py
          $<TARGET_FILE:raftarium> $<TARGET_FILE:journal_driver> 2 1)
quick(session_tests session.second_reader)
