raftarium_library(trace_checks
  packed_trace.cc
  told_logs.cc
  trace_causes.cc
  trace_check.cc
  trace_differences.cc
  trace_doubts.cc
  trace_holders.cc
  trace_old_leaders.cc
  trace_seen.cc
)
target_link_libraries(trace_checks PUBLIC check PRIVATE characters)
