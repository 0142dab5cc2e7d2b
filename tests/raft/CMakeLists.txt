raftarium_test(raft_tests
  crash_safety_test.cc
  damage_test.cc
  election_test.cc
  entry_list_test.cc
  membership_test.cc
  mistakes_test.cc
  quorum_test.cc
  raft_paper_test.cc
  raft_test.cc
  raw_node_test.cc
  read_test.cc
  ready_test.cc
  replication_test.cc
  result_test.cc
  robustness_test.cc
  safety_test.cc
  snapshot_test.cc
  transfer_test.cc
  traps_test.cc
  wire_test.cc
  LIBS raft raft_wire)

# Properties: a few files, since rapidcheck's headers take their time.
if(TARGET rapidcheck)
  raftarium_test(raft_properties properties_test.cc random_cluster_test.cc LIBS raft raft_wire rapidcheck)
  # rapidcheck uses std::aligned_storage, which C++23 deprecates. clang++ says so even in a system header.
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    target_compile_options(rapidcheck INTERFACE -Wno-deprecated-declarations)
  endif()
endif()
quick(raft_tests raft_properties)
