raftarium_core_library(raft
  conduct.cc
  conf_change.cc
  entry_list.cc
  membership.cc
  memory_storage.cc
  message.cc
  mistakes.cc
  progress.cc
  quorum.cc
  raft.cc
  raft_check.cc
  raft_election.cc
  raft_follower.cc
  raft_leader.cc
  raft_log.cc
  raft_membership.cc
  raft_read.cc
  raft_ready.cc
  raft_replication.cc
  raft_transfer.cc
  raw_node.cc
  read_index.cc
  reports.cc
  status_json.cc
  stored_log.cc)

# A message passes through a dozen small functions. With more of them inlined, an idle tick takes a tenth less.
target_compile_options(${library} PRIVATE $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Release>>:--param=max-inline-insns-auto=150
  --param=max-inline-insns-single=200 --param=inline-unit-growth=200 --param=early-inlining-insns=30>)

if(RAFTARIUM_APP)
  # The wire form. Only wire.cc sees the generated code.
  raftarium_messages(raft_wire_generated eraft.proto raft)
  raftarium_library(raft_wire wire.cc)
  target_link_libraries(raft_wire PUBLIC raft PRIVATE raft_wire_generated)
endif()
