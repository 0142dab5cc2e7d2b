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

# We limit SQLite's memory while we check a database from elsewhere. Apple's SQLite lacks that function, so a Mac needs Homebrew's.
function(need_sqlite)
  if(APPLE AND NOT DEFINED SQLite3_ROOT AND NOT DEFINED ENV{SQLite3_ROOT})
    # Homebrew keeps it out of the usual folders.
    execute_process(COMMAND brew --prefix sqlite OUTPUT_VARIABLE SQLite3_ROOT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  endif()
  # An earlier run may have found Apple's.
  if(SQLite3_INCLUDE_DIR MATCHES "[.]sdk/")
    forget_sqlite()
  endif()
  find_package(SQLite3 QUIET)
  if(SQLite3_FOUND)
    include(CheckSymbolExists)
    set(CMAKE_REQUIRED_INCLUDES ${SQLite3_INCLUDE_DIRS})
    set(CMAKE_REQUIRED_QUIET ON)
    set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
    check_symbol_exists(sqlite3_hard_heap_limit64 sqlite3.h RAFTARIUM_SQLITE_LIMITS_MEMORY)
  endif()
  if(NOT SQLite3_FOUND)
    missing(SQLite libsqlite3-dev)
  elseif(NOT RAFTARIUM_SQLITE_LIMITS_MEMORY)
    missing("SQLite with sqlite3_hard_heap_limit64 (the one in ${SQLite3_INCLUDE_DIRS} lacks it)" libsqlite3-dev)
    forget_sqlite()
  endif()
endfunction()

# CMake remembers what it has found, and would not look for a package that was installed later.
function(forget_sqlite)
  foreach(name SQLite3_INCLUDE_DIR SQLite3_LIBRARY RAFTARIUM_SQLITE_LIMITS_MEMORY)
    unset(${name} CACHE)
  endforeach()
endfunction()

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
