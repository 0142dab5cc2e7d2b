raftarium_test(kv_tests command_test.cc known_bugs_test.cc log_gc_test.cc server_reads_test.cc
  server_test.cc snapshot_test.cc state_machine_test.cc LIBS kv storage)
quick(kv_tests)
