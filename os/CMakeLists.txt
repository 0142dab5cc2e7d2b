if(EMSCRIPTEN)
  # A browser starts no programs, and has no fonts or dialogs that it would lend.
  raftarium_library(os files.cc system.cc system_fonts_none.cc)
  return()
endif()

if(DBUS_FOUND)
  set(portal portal.cc)
else()
  set(portal portal_none.cc)
endif()
raftarium_library(os COLD
  chooser.cc
  chooser_program.cc
  files.cc
  library.cc
  process.cc
  system.cc
  system_fonts.cc
  ${portal})
target_link_libraries(os PRIVATE PkgConfig::FONTCONFIG ${CMAKE_DL_LIBS})
target_include_directories(os SYSTEM PRIVATE ${DBUS_INCLUDE_DIRS})
