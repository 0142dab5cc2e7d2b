raftarium_library(words
  error.cc
  lists.cc
  phrase.cc
  server_names.cc
  tr.cc
  ${CMAKE_CURRENT_BINARY_DIR}/zh.cc
)
# The Chinese texts become a part of the program.
list(TRANSFORM addons REPLACE "^(.+)$" ${PROJECT_SOURCE_DIR}/app/addons/\\1/zh.po OUTPUT_VARIABLE translations)
list(PREPEND translations ${CMAKE_CURRENT_SOURCE_DIR}/zh.po)
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/zh.cc
  COMMAND ${CMAKE_COMMAND} "-DIN=${translations}" -DOUT=${CMAKE_CURRENT_BINARY_DIR}/zh.cc -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${translations} embed.cmake VERBATIM)
target_link_libraries(words PUBLIC raft)
