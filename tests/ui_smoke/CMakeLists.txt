# The real window in a display in memory. It waits for states, never for times; the limit only ends what hangs.
if(APPLE)
  return() # it has no such display
endif()

# The system's Python has the system's packages, such as GLib's bindings.
find_program(SYSTEM_PYTHON python3 HINTS /usr/bin)

foreach(test smoke clicks uses keyboards input_method portal wayland minimised covered projector folder scenario)
  set(name smoke.${test})
  if(test STREQUAL smoke)
    set(name smoke.window)
  endif()
  add_test(NAME ${name}
    COMMAND ${SYSTEM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${test}_test.py
            $<TARGET_FILE:raftarium> ${CMAKE_BINARY_DIR}/${test}-failure)
  set_tests_properties(${name} PROPERTIES LABELS smoke TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
quick(smoke.clicks smoke.uses)
