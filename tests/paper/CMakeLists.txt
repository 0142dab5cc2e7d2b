raftarium_test(paper_tests dialect_test.cc judge.cc model.cc model_test.cc LIBS session fuzz)
