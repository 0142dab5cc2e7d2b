raftarium_library(words
  error.cc
  lists.cc
  phrase.cc
  server_names.cc
  tr.cc
  ${CMAKE_CURRENT_BINARY_DIR}/zh.cc
)
# The Chinese texts become a part of the program.
add_custom_command(OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/zh.cc
  COMMAND ${CMAKE_COMMAND} -DIN=${CMAKE_CURRENT_SOURCE_DIR}/zh.txt
          -DOUT=${CMAKE_CURRENT_BINARY_DIR}/zh.cc -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS zh.txt embed.cmake VERBATIM)
target_link_libraries(words PUBLIC raft)
