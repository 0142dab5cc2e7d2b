raftarium_test(label_claims_tests
  class_labels.cc
  client_labels.cc
  examples_test.cc
  glance.cc
  label_book.cc
  labels_test.cc
  log_labels.cc
  node_labels.cc
  picture_test.cc
  row_labels.cc
  stage_labels.cc
  stage_test.cc
  step_labels.cc
  window_labels.cc
  ${PROJECT_SOURCE_DIR}/app/front_ends/web/description.cc
  LIBS claims storage ui_harness pages network)
