# It builds the libraries anew, so one preset is enough.
add_test(NAME library.outside COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/outside_test.py ${PROJECT_BINARY_DIR})
set_tests_properties(library.outside PROPERTIES LABELS tidy
  REQUIRED_FILES "$<TARGET_FILE:raft>;$<TARGET_FILE:kv>;$<TARGET_FILE:storage>")
