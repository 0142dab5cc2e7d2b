raftarium_library(core_check COLD
  behaviour.cc
  case_run.cc
  causes.cc
  course_of.cc
  play.cc
  resignation.cc
  suite.cc
  summary.cc
  ${CMAKE_CURRENT_BINARY_DIR}/scenarios.cc)
target_link_libraries(core_check PUBLIC session own own_process small_cases)
# The scenarios become a part of the program.
file(GLOB scenarios CONFIGURE_DEPENDS scenarios/*.scenario)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/scenarios.cc
  COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/scenarios
          -DOUT=${CMAKE_CURRENT_BINARY_DIR}/scenarios.cc -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${scenarios} embed.cmake VERBATIM)
