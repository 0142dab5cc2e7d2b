if(EMSCRIPTEN)
  # A browser starts no programs, and has no fonts or dialogs that it would lend.
  raftarium_library(os files.cc system.cc system_fonts_none.cc)
  return()
endif()

if(TARGET PkgConfig::DBUS)
  set(portal portal.cc)
else()
  set(portal portal_none.cc)
endif()
raftarium_library(os COLD
  chooser.cc
  chooser_program.cc
  files.cc
  process.cc
  system.cc
  system_fonts.cc
  ${portal})
target_link_libraries(os PRIVATE PkgConfig::FONTCONFIG $<TARGET_NAME_IF_EXISTS:PkgConfig::DBUS>)
