set(locks database_locks_posix.cc)
if(WIN32)
  set(locks database_locks_windows.cc)
  set_source_files_properties(${locks} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

raftarium_core_library(storage
  cow_file.cc
  crc32c.cc
  database_check.cc
  database_tables.cc
  folder_lock.cc
  frozen_state.cc
  node_store.cc
  node_store_core_disk.cc
  node_store_open.cc
  node_store_snapshot.cc
  plain_database.cc
  plain_update.cc
  rot.cc
  rot_recovery.cc
  schema.cc
  sim_disk.cc
  sim_vfs.cc
  spares.cc
  sqlite.cc
  stored_database.cc
  ${locks})
target_link_libraries(${library} PUBLIC Raftarium::kv Raftarium::raft PRIVATE SQLite3::SQLite3)
if(EMSCRIPTEN)
  # A run seldom calls these, so they are compiled for a short download.
  set_source_files_properties(database_check.cc database_tables.cc node_store_core_disk.cc node_store_open.cc node_store_snapshot.cc
    plain_database.cc plain_update.cc rot.cc rot_recovery.cc schema.cc stored_database.cc PROPERTIES COMPILE_OPTIONS -Oz)
endif()
