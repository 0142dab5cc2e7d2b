# Tests of the tree itself, in Python. A check is run on the project; tidy_test.py sees each one fail.

foreach(check layers listed determinism portable places length literals words steps cited links literature manual pasted contents names mistakes walk)
  add_test(NAME tidy.${check}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy.py ${check})
endforeach()
add_test(NAME tidy.self_test
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy_test.py)
add_test(NAME tidy.scripts
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/scripts_test.py)
add_test(NAME tidy.night
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/night_test.py)
add_test(NAME tidy.release
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/release_test.py)
add_test(NAME tidy.chosen_tests
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/chosen_tests_test.py ${PROJECT_BINARY_DIR})
add_test(NAME tidy.build
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/build_test.py)
set_tests_properties(tidy.build PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME tidy.lint
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
set_tests_properties(tidy.layers tidy.listed tidy.determinism tidy.portable tidy.places tidy.length tidy.literals tidy.words tidy.steps tidy.cited tidy.links tidy.literature tidy.manual tidy.pasted tidy.self_test tidy.scripts tidy.night tidy.release tidy.contents tidy.names tidy.mistakes tidy.walk tidy.chosen_tests tidy.build tidy.lint
  PROPERTIES LABELS tidy)
quick(tidy.layers tidy.listed tidy.words)
