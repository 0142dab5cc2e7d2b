# find_package(Raftarium) reads this file, once it is installed.
include(CMakeFindDependencyMacro)
find_dependency(SQLite3)
find_dependency(ZLIB)
# CMake 4.3 has renamed the target, and a newer CMake may have built the library.
if(NOT TARGET SQLite3::SQLite3)
  add_library(SQLite3::SQLite3 ALIAS SQLite::SQLite3)
endif()
include(${CMAKE_CURRENT_LIST_DIR}/RaftariumTargets.cmake)
