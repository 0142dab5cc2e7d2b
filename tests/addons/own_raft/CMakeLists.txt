foreach(folder own small_cases core_check differences cores)
  add_subdirectory(${folder})
endforeach()

raftarium_test(reader_tests
  readers/clock_time_test.cc
  readers/history_test.cc
  readers/jepsen_history_test.cc
  readers/packed_trace_test.cc
  readers/pattern_test.cc
  readers/plain_json_test.cc
  readers/print_rules_test.cc
  readers/round_trip_test.cc
  readers/trace_causes_test.cc
  readers/trace_holders_test.cc
  readers/trace_numbering_test.cc
  readers/trace_old_leaders_test.cc
  readers/trace_own_vote_test.cc
  readers/trace_runs_test.cc
  readers/trace_test.cc
  LIBS trace_readers sim)
raftarium_test(source_tests explaining/sources_test.cc LIBS own_explaining claims fuzz)
raftarium_test(own_explaining_tests
  explaining/own_cores_test.cc
  explaining/own_lines_test.cc
  explaining/trace_unknown_test.cc
  LIBS own_explaining claims chain_claims fuzz)
quick(reader_tests source_tests)

if(TARGET ui_harness)
  raftarium_test(ui_own_raft_test
    window/core_checks_test.cc
    window/core_loop_test.cc
    window/lab_trace_test.cc
    window/own_core_test.cc
    window/step_own_test.cc
    window/trace_test.cc
    ${PROJECT_SOURCE_DIR}/tests/ui/restartable.cc
    ${PROJECT_SOURCE_DIR}/tests/ui/same_moment.cc
    ${PROJECT_SOURCE_DIR}/tests/ui/scripted.cc
    LIBS ui_harness pages GTest::gmock)
endif()

foreach(name core other_logs printed view)
  add_test(NAME cli.${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/cli/${name}_test.py
            $<TARGET_FILE:raftarium> ${PROJECT_SOURCE_DIR}/tests/scenarios
            ${PROJECT_SOURCE_DIR}/tests/hostile)
  set_tests_properties(cli.${name} PROPERTIES ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/cli)
endforeach()
quick(cli.view)
