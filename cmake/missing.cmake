# Collects what is missing, and reports all of it with the command that installs it.

# missing(NAME PACKAGE): PACKAGE is apt's name of it in scripts/packages.txt.
function(missing name package)
  set_property(GLOBAL APPEND PROPERTY RAFTARIUM_MISSING_NAMES "${name}")
  set_property(GLOBAL APPEND PROPERTY RAFTARIUM_MISSING_PACKAGES "${package}")
endfunction()

# need_package(NAME APT_PACKAGE arguments of find_package...)
macro(need_package name apt_package cmake_package)
  find_package(${cmake_package} ${ARGN} QUIET)
  if(NOT ${cmake_package}_FOUND)
    missing("${name}" ${apt_package})
  endif()
endmacro()

function(stop_if_anything_is_missing)
  get_property(names GLOBAL PROPERTY RAFTARIUM_MISSING_NAMES)
  get_property(packages GLOBAL PROPERTY RAFTARIUM_MISSING_PACKAGES)
  if(NOT names)
    return()
  endif()
  # Set-up knows this system's package manager, and its names of the packages.
  execute_process(COMMAND ${PROJECT_SOURCE_DIR}/scripts/setup --command-for ${packages}
    OUTPUT_VARIABLE command OUTPUT_STRIP_TRAILING_WHITESPACE)
  list(JOIN names "\n  " names)
  message(FATAL_ERROR "Raftarium needs what this system lacks:\n  ${names}\nInstall it, then build again:\n  ${command}\n")
endfunction()
