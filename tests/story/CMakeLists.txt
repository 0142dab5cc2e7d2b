raftarium_test(story_tests
  campaigns_test.cc
  document_test.cc
  draft_test.cc
  truth_test.cc
  LIBS story explain fuzz)
