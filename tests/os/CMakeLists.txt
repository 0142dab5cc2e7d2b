raftarium_test(os_tests chooser_test.cc finder_test.cc process_test.cc LIBS os)
