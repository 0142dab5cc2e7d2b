raftarium_test(characters_tests
  editing_test.cc json_writer_test.cc line_breaks_test.cc meant_test.cc unicode_test.cc
  LIBS characters raft)
