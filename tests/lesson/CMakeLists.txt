raftarium_test(lesson_tests
  beats_test.cc
  cover_test.cc
  guessing_test.cc
  lesson_test.cc
  playlist_test.cc
  slider_test.cc
  task_test.cc
  verdict_test.cc
  walkthrough_test.cc
  word_search_test.cc
  LIBS lesson GTest::gmock)

# The lessons that come with the program are true, in both languages.
if(IS_DIRECTORY ${PROJECT_SOURCE_DIR}/lessons)
  add_test(NAME lesson.check COMMAND raftarium lesson check ${PROJECT_SOURCE_DIR}/lessons)
  file(GLOB_RECURSE playlists CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/lessons/*.playlist)
  add_test(NAME lesson.playlists COMMAND raftarium lesson check ${playlists})
  # These are only notes for a teacher's lesson, but mistakes in ours. cover_test.cc checks the words of the second.
  quick(lesson.check lesson.playlists)
  add_test(NAME lesson.rules
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/rules_test.py $<TARGET_FILE:raftarium> ${PROJECT_SOURCE_DIR})
endif()
