raftarium_test(room_test
  games_test.cc
  host_test.cc
  presses_test.cc
  rules_test.cc
  wall_test.cc
  LIBS explain exporter host presenting room wall)

if(TARGET ui_harness)
  raftarium_test(ui_room_test classroom_test.cc ${PROJECT_SOURCE_DIR}/app/front_ends/web/class_state.cc
    LIBS ui_harness network GTest::gmock)
endif()

foreach(name ways_in lecture proxy addresses)
  add_test(NAME room.${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:raftarium>)
endforeach()
set_tests_properties(room.proxy room.addresses PROPERTIES SKIP_RETURN_CODE 77)
