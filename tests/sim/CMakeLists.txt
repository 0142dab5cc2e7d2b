raftarium_test(sim_tests
  PRECOMPILED tests/sim/sim_test.h
  clients_test.cc
  cluster_test.cc
  config_test.cc
  determinism_test.cc
  disk_faults_test.cc
  disk_test.cc
  faults_test.cc
  quick_map_test.cc
  snapshots_test.cc
  LIBS sim teller)
quick(sim_tests)
