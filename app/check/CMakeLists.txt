# The shared library has another name in each release of Debian, and the package must install on later ones.
# RE2 can be linked in by itself as long as it does not need Abseil.
set(re2 PkgConfig::RE2)
if(RE2_FOUND AND NOT RE2_LIBRARIES MATCHES "absl")
  find_library(RE2_ARCHIVE libre2.a HINTS ${RE2_LIBRARY_DIRS})
  if(RE2_ARCHIVE)
    set(re2 ${RE2_ARCHIVE})
  endif()
endif()

raftarium_library(check
  answers_in_turn.cc
  checker_set.cc
  clock_time.cc
  durability.cc
  edn.cc
  elections.cc
  entry_matcher.cc
  fingerprint.cc
  history.cc
  history_watch.cc
  jepsen_history.cc
  json_lines.cc
  key_history.cc
  key_orders.cc
  linearizability.cc
  liveness.cc
  logs.cc
  membership.cc
  model.cc
  newer.cc
  order_search.cc
  outcomes.cc
  pattern.cc
  print_rules.cc
  printed_trace.cc
  progress.cc
  ready_rules.cc
  register_zones.cc
  rule_fields.cc
  server_names.cc
  smallest.cc
  state_machine.cc
  told_logs.cc
  trace_causes.cc
  trace_check.cc
  trace_clock.cc
  trace_holders.cc
  trace_lines.cc
  trace_messages.cc
  trace_numbering.cc
  trace_old_leaders.cc
  trace_record.cc
  trace_runs.cc
  trace_seen.cc
  trace_split.cc
  trace_write.cc
  violation.cc
)
target_link_libraries(check PUBLIC words sim kv raft PRIVATE characters nlohmann_json::nlohmann_json ${re2})
target_include_directories(check SYSTEM PRIVATE ${RE2_INCLUDE_DIRS})
