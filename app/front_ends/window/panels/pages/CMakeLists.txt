target_sources(ui PRIVATE
  checks.cc
  clients.cc
  covered.cc
  disk.cc
  events.cc
  fact_inspector.cc
  faults.cc
  inspector.cc
  message_inspector.cc
  mistakes.cc
  moments.cc
  own_core.cc
  right_pane.cc
  store.cc
  wire_bytes.cc
)
