raftarium_core_library(kv
  command.cc
  log_gc.cc
  past_state.cc
  server.cc
  server_reads.cc
  server_saving.cc
  server_sessions.cc
  server_snapshot.cc
  server_waiting.cc
  snapshot.cc
  snapshot_receiver.cc
  snapshot_sender.cc
  state_machine.cc)
target_link_libraries(${library} PUBLIC Raftarium::raft PRIVATE ZLIB::ZLIB)
