# `raft`, `kv` and `storage` for other projects: Raftarium::raft, Raftarium::kv and Raftarium::storage (docs/library.md).
include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

# raftarium_core_library(NAME sources...): one of the three. It sets `library` to the name of its target. Without the program that
# name has a prefix, because a project that includes ours may well have a target `raft`.
function(raftarium_core_library name)
  if(RAFTARIUM_APP)
    set(library ${name})
    raftarium_library(${library} ${ARGN})
  else()
    set(library raftarium_${name})
    add_library(${library} STATIC ${ARGN})
    target_include_directories(${library} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  endif()
  add_library(Raftarium::${name} ALIAS ${library})
  set_target_properties(${library} PROPERTIES EXPORT_NAME ${name} OUTPUT_NAME raftarium_${name})
  target_compile_features(${library} PUBLIC cxx_std_23)
  if(RAFTARIUM_INSTALL)
    install(TARGETS ${library} EXPORT Raftarium ARCHIVE COMPONENT library INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium)
    # wire.h needs protobuf, and the other two serve only the program.
    install(DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium COMPONENT library
            FILES_MATCHING PATTERN "*.h" PATTERN wire.h EXCLUDE PATTERN plain_update.h EXCLUDE PATTERN database_locks.h EXCLUDE)
  endif()
  set(library ${library} PARENT_SCOPE)
endfunction()

if(NOT RAFTARIUM_APP)
  include(${CMAKE_CURRENT_LIST_DIR}/missing.cmake)
  need_sqlite()
  need_package(zlib zlib1g-dev ZLIB)
  stop_if_anything_is_missing()
endif()
# CMake 4.3 has renamed the target.
if(NOT TARGET SQLite3::SQLite3)
  add_library(SQLite3::SQLite3 ALIAS SQLite::SQLite3)
endif()

add_subdirectory(raft)
add_subdirectory(kv)
add_subdirectory(storage)

if(RAFTARIUM_INSTALL)
  set(cmake_folder ${CMAKE_INSTALL_LIBDIR}/cmake/Raftarium)
  install(EXPORT Raftarium FILE RaftariumTargets.cmake NAMESPACE Raftarium:: DESTINATION ${cmake_folder} COMPONENT library)
  write_basic_package_version_file(RaftariumConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
  install(FILES ${CMAKE_CURRENT_LIST_DIR}/RaftariumConfig.cmake ${PROJECT_BINARY_DIR}/RaftariumConfigVersion.cmake
          DESTINATION ${cmake_folder} COMPONENT library)
endif()
