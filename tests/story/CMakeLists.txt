raftarium_test(story_tests
  blame_test.cc
  campaigns_test.cc
  conditions_test.cc
  deck_test.cc
  document_test.cc
  draft_test.cc
  form_test.cc
  own_point_test.cc
  own_question_test.cc
  points_test.cc
  run_edits_test.cc
  slide_edits_test.cc
  tasks_test.cc
  truth_test.cc
  LIBS story story_cards explain fuzz presenting)
quick(story_tests)
