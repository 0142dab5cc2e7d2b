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
if(TARGET raftarium::microhttpd)
  target_sources(network PRIVATE microhttpd_linked.cc)
  target_link_libraries(network PRIVATE raftarium::microhttpd)
  # On Windows its header brings windows.h, whose macros would clash with names in other files.
  set_target_properties(network PROPERTIES UNITY_BUILD_MODE GROUP)
  set_source_files_properties(listening.cc remote_line.cc site.cc PROPERTIES UNITY_GROUP portable)
else()
  target_sources(network PRIVATE microhttpd_loaded.cc)
  target_include_directories(network SYSTEM PRIVATE ${MICROHTTPD_INCLUDE_DIRS})
  target_compile_definitions(network PRIVATE RAFTARIUM_MICROHTTPD_FOLDER="${MICROHTTPD_LIBDIR}")
endif()
