# The window without a display, for all programs here.
raftarium_test_library(ui_harness every_size.cc harness.cc lecture_editing.cc student.cc unpainted_fonts.cc LIBS ui raftarium::stb)

# The main tests of Watch, Step and Story.
raftarium_test(ui_test_of_modes
  PRECOMPILED tests/ui/harness.h
  app_test.cc
  calm_watch_test.cc
  following_test.cc
  quick_row_test.cc
  stage_test.cc
  step_decision_test.cc
  step_table_test.cc
  stepping_test.cc
  storytelling_test.cc
  LIBS ui_harness pages)

# Follows the manual's tutorials, and draws their pictures.
raftarium_test(tutorials_test
  PRECOMPILED tests/ui/harness.h
  tutorials/page.cc
  tutorials/reader.cc
  tutorials/screen.cc
  tutorials/tutorials_test.cc
  LIBS ui_harness)
quick(ui_test_of_modes tutorials_test)

if(NOT has_all_addons)
  return()
endif()

raftarium_test(ui_test
  PRECOMPILED tests/ui/harness.h
  acting_test.cc
  answers_test.cc
  asking_test.cc
  back_end_test.cc
  branches_test.cc
  checks_test.cc
  choosing_test.cc
  compare_test.cc
  console_words_test.cc
  contrast_test.cc
  course_test.cc
  cover_test.cc
  cutting_test.cc
  dialogs_fit_test.cc
  export_test.cc
  result_test.cc
  rows_test.cc
  script_pane_test.cc
  search_test.cc
  headline_test.cc
  history_test.cc
  hostile_test.cc
  keyboard_test.cc
  language_test.cc
  learning_test.cc
  detour_test.cc
  lecture_test.cc
  lecturing_test.cc
  wall_test.cc
  remote_test.cc
  seating_test.cc
  lesson_fit_test.cc
  lesson_screen_test.cc
  lesson_slider_test.cc
  lessons_fit_test.cc
  lesson_test.cc
  puzzle_test.cc
  menus_test.cc
  movement_test.cc
  needs_test.cc
  node_page_test.cc
  older_rules_test.cc
  open_test.cc
  pages_fit_test.cc
  rasteriser_test.cc
  sequence_test.cc
  set_up_test.cc
  story_fields_test.cc
  story_start_test.cc
  story_tasks_test.cc
  sheets_test.cc
  settings_test.cc
  sharing_test.cc
  stand_ins_test.cc
  step_tick_test.cc
  unsaved_test.cc
  web_keys_test.cc
  welcome_test.cc
  wire_test.cc
  frame_clock_test.cc
  mac_test.cc
  manual_test.cc
  ${PROJECT_SOURCE_DIR}/app/front_ends/web/class_state.cc
  ${PROJECT_SOURCE_DIR}/app/front_ends/web/input.cc
  ${PROJECT_SOURCE_DIR}/app/front_ends/web/description.cc
  LIBS ui_harness pages network GTest::gmock)

# Pictures of the window at a moment of a scenario, for looking at: ui_shots SCENARIO OUT.png [WxH] [SCALE] [THEME].
raftarium_tool(ui_shots shots.cc LIBS ui_harness)
target_compile_options(ui_shots PRIVATE -O0)
set_target_properties(ui_shots PROPERTIES EXCLUDE_FROM_ALL ${RAFTARIUM_SANITIZE})

# What lies between features. scripts/night runs the seeded tests for longer.
raftarium_test(ui_together_test
  PRECOMPILED tests/ui/harness.h
  keeping_test.cc
  lecture_editor_test.cc
  mistaken_input_test.cc
  random_keeping_test.cc
  random_script_test.cc
  random_test.cc
  kept_folder_test.cc
  editor_keys_test.cc
  scenario_file_test.cc
  restartable.cc
  same_marks_test.cc
  same_moment.cc
  scripted.cc
  expect_this_test.cc
  scripting_test.cc
  settling_test.cc
  shown_test.cc
  ways_test.cc
  ${PROJECT_SOURCE_DIR}/app/front_ends/web/tab_state.cc
  LIBS ui_harness pages network)
