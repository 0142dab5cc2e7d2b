# A download has its libraries inside. They are compiled from what scripts/release has fetched, under the names that
# cmake/libraries.cmake gives the system's.
include(${PROJECT_SOURCE_DIR}/cmake/foreign.cmake)
set(sources ${PROJECT_SOURCE_DIR}/build/pinned)
set(made ${PROJECT_BINARY_DIR}/made)
set(RAFTARIUM_PACK ${made}/pack.cc)
set(RAFTARIUM_INSTALL OFF)
find_package(Threads REQUIRED)

common_from_sources(${sources})
# As Debian builds it, where that shows in a database file.
target_compile_definitions(sqlite3 PRIVATE SQLITE_SECURE_DELETE SQLITE_OMIT_LOAD_EXTENSION SQLITE_OMIT_JSON)
target_link_libraries(sqlite3 PRIVATE Threads::Threads)
target_compile_definitions(imgui_sources PUBLIC IMGUI_DISABLE_WIN32_FUNCTIONS)
foreign_library(qrcodegen raftarium::qrcodegen ${sources}/qr-code-generator/cpp/qrcodegen.cpp)
target_include_directories(qrcodegen SYSTEM PUBLIC ${sources}/qr-code-generator/cpp)

include(${CMAKE_CURRENT_LIST_DIR}/cairo.cmake)

set(files connection daemon internal memorypool mhd_compat mhd_itc mhd_mono_clock mhd_panic mhd_send mhd_sockets mhd_str mhd_threads
  reason_phrase response sysfdsetsize tsearch)
if(WIN32)
  file(READ ${sources}/libmicrohttpd/w32/common/MHD_config.h config)
  string(REPLACE "__forceinline" "inline" config "${config}")
  string(REGEX REPLACE "#define (BAUTH_SUPPORT|COOKIE_SUPPORT|DAUTH_SUPPORT|UPGRADE_SUPPORT) 1" "" config "${config}")
  file(WRITE ${made}/MHD_config.h.new "${config}\n#define HAVE_SNPRINTF 1\n#define HAVE_STDBOOL_H 1\n#undef bool\n#undef true\n#undef false\n")
  configure_file(${made}/MHD_config.h.new ${PROJECT_BINARY_DIR}/microhttpd/MHD_config.h COPYONLY)
endif()
c_files_in(files ${sources}/libmicrohttpd/src/microhttpd ${files})
foreign_library(microhttpd raftarium::microhttpd ${files})
target_include_directories(microhttpd SYSTEM PUBLIC ${sources}/libmicrohttpd/src/include PRIVATE ${PROJECT_BINARY_DIR}/microhttpd)
# Its own tsearch() serves on every system, and must not replace the C library's for other libraries.
target_compile_definitions(microhttpd PRIVATE tsearch=MHD_tsearch tfind=MHD_tfind tdelete=MHD_tdelete)
# Its own makefile passes these; MHD_config.h does not have them.
target_compile_options(microhttpd PRIVATE -DBUILDING_MHD_LIB -DNDEBUG -D_GNU_SOURCE -fno-strict-aliasing)
target_link_libraries(microhttpd PRIVATE Threads::Threads $<$<BOOL:${WIN32}>:ws2_32>)

set(files context egl_context init input monitor osmesa_context vulkan window)
if(WIN32)
  c_files_in(files ${sources}/glfw/src ${files} wgl_context win32_init win32_joystick win32_monitor win32_thread win32_time win32_window)
  set(system _GLFW_WIN32)
  set(libraries gdi32)

  enable_language(RC)
  set(RAFTARIUM_RESOURCES ${made}/raftarium.rc)
  configure_file(${PROJECT_SOURCE_DIR}/assets/desktop/raftarium.rc.in ${RAFTARIUM_RESOURCES} @ONLY)
elseif(APPLE)
  c_files_in(files ${sources}/glfw/src ${files} cocoa_time posix_thread)
  file(GLOB objective ${sources}/glfw/src/*.m)
  set_source_files_properties(${objective} PROPERTIES LANGUAGE C COMPILE_OPTIONS -xobjective-c)
  list(APPEND files ${objective})
  set(system _GLFW_COCOA)
  set(libraries "-framework Cocoa" "-framework IOKit" "-framework CoreFoundation")
else()
  c_files_in(files ${sources}/glfw/src ${files} glx_context linux_joystick posix_thread posix_time x11_init x11_monitor x11_window
    xkb_unicode)
  set(system _GLFW_X11)
  set(libraries X11::X11 Threads::Threads ${CMAKE_DL_LIBS} m rt)

  # These libraries come from the user's system, so only their headers are taken from this one.
  file(MAKE_DIRECTORY ${made}/headers)
  foreach(folder /usr/include/X11 /usr/include/x86_64-linux-gnu/curl)
    cmake_path(GET folder FILENAME name)
    file(CREATE_LINK ${folder} ${made}/headers/${name} SYMBOLIC)
  endforeach()
  add_library(X11::X11 INTERFACE IMPORTED)
  target_include_directories(X11::X11 INTERFACE ${made}/headers)
  target_link_libraries(X11::X11 INTERFACE /usr/lib/x86_64-linux-gnu/libX11.so)
  set(CURL_INCLUDE_DIRS ${made}/headers)
  set(DBUS_FOUND ON)
  set(DBUS_INCLUDE_DIRS /usr/include/dbus-1.0 /usr/lib/x86_64-linux-gnu/dbus-1.0/include)

  add_library(mimalloc OBJECT ${sources}/mimalloc/src/static.c)
  target_include_directories(mimalloc PRIVATE ${sources}/mimalloc/include)
  target_compile_options(mimalloc PRIVATE -w -std=gnu11 -fno-builtin-malloc -ftls-model=initial-exec -DMI_MALLOC_OVERRIDE -DNDEBUG)
  # It also defines operator new, and ours must win.
  target_link_options(mimalloc INTERFACE -Wl,--allow-multiple-definition)
  set(MIMALLOC_LIBRARY mimalloc)
endif()
foreign_library(glfw_sources glfw ${files})
target_include_directories(glfw_sources SYSTEM PUBLIC ${sources}/glfw/include)
target_compile_definitions(glfw_sources PRIVATE ${system})
target_link_libraries(glfw_sources PRIVATE ${libraries})
set(glfw3_VERSION 3.3.8)
if(NOT APPLE)
  find_program(GLAD_EXECUTABLE NAMES glad glad2 REQUIRED)
endif()

# The program spends little time in these.
foreach(library cairo freetype glfw_sources md4c microhttpd png qrcodegen)
  target_compile_options(${library} PRIVATE -Os)
endforeach()
