# The shared library has another name in each release of Debian, and the package must install on later ones.
# RE2 can be linked in by itself as long as it does not need Abseil.
set(re2 PkgConfig::RE2)
if(RE2_FOUND AND NOT RE2_LIBRARIES MATCHES "absl")
  find_library(RE2_ARCHIVE libre2.a HINTS ${RE2_LIBRARY_DIRS})
  if(RE2_ARCHIVE)
    set(re2 ${RE2_ARCHIVE})
  endif()
endif()

raftarium_library(trace_readers
  clock_time.cc
  edn.cc
  foreign_files.cc
  history_file.cc
  jepsen_history.cc
  pattern.cc
  plain_json.cc
  print_rules.cc
  printed_groups.cc
  printed_order.cc
  printed_repeats.cc
  printed_trace.cc
  ready_rules.cc
  rule_fields.cc
  server_names.cc
  trace_clock.cc
  trace_lines.cc
  trace_messages.cc
  trace_numbering.cc
  trace_record.cc
  trace_runs.cc
  trace_split.cc
  trace_terms.cc
)
target_link_libraries(trace_readers PUBLIC readers trace_checks PRIVATE nlohmann_json::nlohmann_json ${re2})
target_include_directories(trace_readers SYSTEM PRIVATE ${RE2_INCLUDE_DIRS})
