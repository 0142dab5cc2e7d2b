raftarium_test(storage_tests
  core_disk_test.cc
  crash_points_test.cc
  crash_test.cc
  database_check_test.cc
  database_tables_test.cc
  file_store_test.cc
  folder_lock_test.cc
  node_store_test.cc
  peer_storage_test.cc
  plain_database_test.cc
  rot_test.cc
  sim_disk_test.cc
  sim_vfs_test.cc
  spares_test.cc
  LIBS storage SQLite3::SQLite3)

# This program replaces two functions of SQLite, so it holds no other tests.
raftarium_test(page_cache_tests page_cache_test.cc LIBS storage SQLite3::SQLite3 ${CMAKE_DL_LIBS})
quick(storage_tests page_cache_tests)
