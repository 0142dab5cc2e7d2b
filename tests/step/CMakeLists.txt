raftarium_test(step_tests
  accounts_test.cc
  campaigns_test.cc
  cycles_test.cc
  snapshot_rows_test.cc
  snapshot_swarm_test.cc
  stops_test.cc
  LIBS step claims fuzz storage SQLite3::SQLite3)
quick(step_tests)
