raftarium_library(step COLD
  PRECOMPILED app/simulation/session/session.h
  account.cc
  changes.cc
  cycle.cc
  delivery.cc
  findings.cc
  input.cc
  links.cc
  outgoing.cc
  recorder.cc
  reference.cc
  rerun.cc
  rule_listing.cc
  rules.cc
  shell_line.cc
  snapshot_rows.cc
  source.cc
  stop_kinds.cc
  stops.cc
  store_words.cc
  tick.cc
  tick_deeds.cc
  tick_words.cc
  ${CMAKE_CURRENT_BINARY_DIR}/source_files.cc
)
target_link_libraries(step PUBLIC explain words session scenario sim PRIVATE os own)

# The files that check rules become a part of the program, so that Step can show them. mistakes.h gives it the names of the mistakes.
set(shown
  raft/mistakes.h
  raft/raft.cc raft/raft_election.cc raft/raft_follower.cc raft/raft_leader.cc raft/raft_membership.cc raft/raft_read.cc
  raft/raft_ready.cc raft/raft_replication.cc raft/raft_transfer.cc
  kv/log_gc.cc kv/server.cc kv/server_reads.cc kv/server_saving.cc kv/server_sessions.cc kv/server_snapshot.cc kv/snapshot_receiver.cc)
raftarium_embed(source_files.cc HEADER app/explaining/step/source.h FUNCTION step::source_files FOLDER ${PROJECT_SOURCE_DIR} FILES ${shown})
