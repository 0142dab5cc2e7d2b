# Bare cores driven by interaction files: on the core alone.
raftarium_library(interact COLD
  as_server.cc
  commands.cc
  environment.cc
  file.cc
  format.cc
  log_lines.cc
  parse_message.cc
  run.cc
  safety.cc)
target_link_libraries(interact PUBLIC raft PRIVATE characters models)
