# The commands of the manual, with the installed program. Some of them open the real window.
if(APPLE)
  return() # it has no display in memory
endif()

add_test(NAME commands.pages COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/pages_test.py --build ${PROJECT_BINARY_DIR})
add_test(NAME commands.reader COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/reader_test.py ${PROJECT_BINARY_DIR})
# Installing writes into the build folder, so the two take turns.
set_tests_properties(commands.pages commands.reader PROPERTIES LABELS smoke TIMEOUT 900 RESOURCE_LOCK install REQUIRED_FILES $<TARGET_FILE:raftarium>)
set_tests_properties(commands.pages PROPERTIES SKIP_RETURN_CODE 77)
