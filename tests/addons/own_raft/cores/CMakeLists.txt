# The cores that a learner copies, behind a host of a few lines that knows nothing but the protocol.
add_test(NAME cores.raft
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/raft_test.py)
add_test(NAME cores.etcd
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/etcd_test.py $<TARGET_FILE:raftarium>)
set_tests_properties(cores.etcd PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME cores.mistakes
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/mistakes_test.py $<TARGET_FILE:raftarium>)
add_test(NAME cores.styles
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/styles_test.py $<TARGET_FILE:raftarium>)
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  # scripts/checks/core_mutants links its own copy, so that it can measure any program. This one shows a compiler's error early.
  add_library(core_relay OBJECT relay.c)
  add_test(NAME cores.mutants
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants_test.py $<TARGET_FILE:raftarium>)
endif()
add_test(NAME cores.first_stop
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/first_stop_test.py $<TARGET_FILE:raftarium>)
add_test(NAME cores.two_steps
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/two_steps_test.py $<TARGET_FILE:raftarium>)
add_test(NAME cores.tinykv
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/tinykv_test.py)
set_tests_properties(cores.tinykv PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME cores.trace
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/trace_test.py $<TARGET_FILE:raftarium>)
set_tests_properties(cores.trace PROPERTIES SKIP_RETURN_CODE 77)
foreach(name Python Delve Gdb)
  string(TOLOWER cores.debugger_${name} test)
  add_test(NAME ${test}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/debugger_test.py $<TARGET_FILE:raftarium> ${name})
  set_tests_properties(${test} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
