raftarium_library(own_explaining COLD
  debugger_way.cc
  lab_way.cc
  open_trace.cc
  own_calls.cc
  own_functions.cc
  own_lines.cc
  own_listing.cc
  own_ranking.cc
  source_folder.cc
  trace_account.cc
  trace_moment.cc
  trace_stops.cc
  trace_tick.cc
  trace_why.cc
  traced_lines.cc
)
target_link_libraries(own_explaining PUBLIC own_process script step trace_run why PRIVATE os)
