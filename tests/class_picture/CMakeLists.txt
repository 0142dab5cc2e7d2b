raftarium_test_library(class_flaws flaws.cc LIBS presenting exporter)

raftarium_test(class_picture_tests
  free_play_test.cc
  glide_test.cc
  hall_test.cc
  layout_test.cc
  lessons_test.cc
  long_logs_test.cc
  playlists_test.cc
  signs_test.cc
  whole_system_test.cc
  LIBS class_flaws presenting fuzz claims GTest::gmock)
