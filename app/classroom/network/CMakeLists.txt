set(embedded ${CMAKE_CURRENT_BINARY_DIR}/page_files.cc)
file(GLOB page_files CONFIGURE_DEPENDS page/*.html page/*.css page/*.js)
list(APPEND page_files ${PROJECT_SOURCE_DIR}/app/front_ends/web/page/page.css)
add_custom_command(OUTPUT ${embedded}
  COMMAND ${CMAKE_COMMAND} "-DFILES=${page_files}" -DOUT=${embedded} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${page_files} embed.cmake VERBATIM)

raftarium_library(network COLD
  listening.cc
  remote_line.cc
  server.cc
  site.cc
  ${embedded}
)
find_package(Threads REQUIRED)
target_link_libraries(network PUBLIC host room
  PRIVATE characters exporter os raftarium::qrcodegen Threads::Threads)
# Only their headers: the libraries are loaded when a room is opened.
target_include_directories(network SYSTEM PRIVATE ${MICROHTTPD_INCLUDE_DIRS} ${CURL_INCLUDE_DIRS})
target_compile_definitions(network PRIVATE RAFTARIUM_MICROHTTPD_FOLDER="${MICROHTTPD_LIBDIR}")
