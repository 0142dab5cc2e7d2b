add_test(NAME absent.says_so
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/says_so_test.py $<TARGET_FILE:raftarium> ${PROJECT_SOURCE_DIR}/tests/scenarios)
set_tests_properties(absent.says_so PROPERTIES ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/cli)
quick(absent.says_so)
