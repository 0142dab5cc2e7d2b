raftarium_test(step_tests
  accounts_test.cc
  campaigns_test.cc
  cycles_test.cc
  snapshot_rows_test.cc
  snapshot_swarm_test.cc
  sources_test.cc
  stops_test.cc
  LIBS step claims fuzz storage SQLite3::SQLite3)
raftarium_test(own_lines_tests own_lines_test.cc LIBS step own)
quick(step_tests)
