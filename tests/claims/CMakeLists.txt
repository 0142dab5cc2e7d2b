# A second opinion on the program's sentences (docs/testing.md). The library links nothing that explains.
raftarium_test_library(claims book.cc counts.cc record.cc runs.cc traces.cc trial.cc tried_run.cc untidy.cc
  LIBS session scenario sim fuzz readers nlohmann_json::nlohmann_json source_tree)

if(NOT has_all_addons)
  return()
endif()

raftarium_test(claims_tests
  record_test.cc
  trial_test.cc
  LIBS claims)

raftarium_test(sequence_claims_tests
  sequence_labels_test.cc
  LIBS claims presenting)

raftarium_test(traced_line_claims_tests traced_lines_test.cc LIBS claims script)

add_subdirectory(why)
add_subdirectory(story)
add_subdirectory(for_class)
add_subdirectory(close_ups)
add_subdirectory(headlines)
add_subdirectory(live)
add_subdirectory(failures)
add_subdirectory(tick)
if(TARGET ui)
  add_subdirectory(labels)
endif()
