raftarium_test(room_test
  games_test.cc
  host_test.cc
  presses_test.cc
  rules_test.cc
  wall_test.cc
  LIBS explain exporter host presenting room wall)

foreach(name ways_in lecture proxy addresses)
  add_test(NAME room.${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:raftarium>)
endforeach()
set_tests_properties(room.proxy room.addresses PROPERTIES SKIP_RETURN_CODE 77)
