# The other tests here need the package, so scripts/checks/npm-test runs them.
add_test(NAME npm.locks COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/locks_test.py)
set_tests_properties(npm.locks PROPERTIES SKIP_RETURN_CODE 77)
