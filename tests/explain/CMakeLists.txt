raftarium_test(explain_tests
  answers_test.cc
  forecast_test.cc
  headliner_test.cc
  node_page_test.cc
  idle_skip_test.cc
  pace_test.cc
  printed_log_test.cc
  simple_view_test.cc
  truth_test.cc
  wire_fields_test.cc
  LIBS claims explain presenting raft_wire protobuf::libprotobuf)
