raftarium_library(trace_run
  trace_facts.cc
  trace_links.cc
  trace_node.cc
  trace_run.cc
  trace_words.cc
)
target_link_libraries(trace_run PUBLIC explain trace_readers PRIVATE own_explaining)
