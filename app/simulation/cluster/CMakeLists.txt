raftarium_library(sim
  PRECOMPILED app/simulation/cluster/cluster_state.h
  boot.cc
  cluster.cc
  cluster_applying.cc
  cluster_clients.cc
  cluster_commands.cc
  cluster_digest.cc
  cluster_disks.cc
  cluster_network.cc
  cluster_nodes.cc
  cluster_view.cc
  cluster_workload.cc
  command.cc
  committed_terms.cc
  config.cc
  dialect.cc
  digest.cc
  fact.cc
  first_members.cc
  message_pattern.cc
  other_seed.cc
  names.cc)
target_link_libraries(sim PUBLIC models own kv raft words PRIVATE raft_wire storage raftarium::xxhash)
if(EMSCRIPTEN)
  # A run seldom calls these, so they are compiled for a short download.
  set_source_files_properties(boot.cc cluster_commands.cc config.cc PROPERTIES COMPILE_OPTIONS -Oz)
endif()
