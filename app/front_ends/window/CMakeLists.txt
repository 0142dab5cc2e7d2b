# The browser build leaves out these files, which draw without a display or start other programs.
set(on_desktops platform/bench_frames.cc state/outside.cc widgets/rasteriser.cc platform/shot.cc)
if(EMSCRIPTEN)
  set(on_desktops)
endif()

raftarium_library(ui
  PRECOMPILED app/front_ends/window/panels/panels.h
  action_reasons.cc
  action_table.cc
  app.cc
  app_actions.cc
  app_keys.cc
  app_requests.cc
  dialog_actions.cc
  hall_actions.cc
  welcome.cc
  actions/asking.cc
  actions/check_job.cc
  actions/choosing.cc
  actions/commands.cc
  actions/console_words.cc
  actions/core_checking.cc
  actions/core_loop.cc
  actions/drawing_file.cc
  actions/exercising.cc
  actions/diagnosing.cc
  actions/experimenting.cc
  actions/exporting.cc
  actions/lecture_editor.cc
  actions/lecture_file.cc
  actions/message_actions.cc
  actions/node_actions.cc
  actions/own_cores.cc
  actions/recorded_check.cc
  actions/recovering.cc
  actions/scenario_file.cc
  actions/scenario_spares.cc
  actions/requests.cc
  actions/scripting.cc
  actions/scripting_edits.cc
  actions/scripting_runs.cc
  actions/searching.cc
  actions/setting_up.cc
  actions/debugging.cc
  actions/shown_tick.cc
  actions/stepping.cc
  actions/story_adding.cc
  actions/story_file.cc
  actions/story_replacing.cc
  actions/story_requests.cc
  actions/story_starting.cc
  actions/story_words.cc
  actions/storytelling.cc
  learning/acting.cc
  learning/audience.cc
  learning/classroom.cc
  learning/guide.cc
  learning/learning.cc
  learning/lecture.cc
  learning/lesson_pictures.cc
  learning/missing_time.cc
  learning/puzzling.cc
  panels/answer_look.cc
  panels/bar.cc
  panels/class_controls.cc
  panels/class_view.cc
  panels/hall.cc
  panels/step_bar.cc
  panels/step_stage.cc
  panels/comparison.cc
  panels/console.cc
  panels/context_menu.cc
  panels/cutting.cc
  panels/databases_foot.cc
  panels/demo.cc
  panels/expect_this.cc
  panels/dialog_box.cc
  panels/header.cc
  panels/history.cc
  panels/logs.cc
  panels/menu_bar.cc
  panels/own_sentence.cc
  panels/panel_context.cc
  panels/quick_row.cc
  panels/request_menu.cc
  panels/sequence.cc
  panels/splitters.cc
  panels/stage.cc
  panels/stage_head.cc
  panels/stage_headline.cc
  panels/tape_marks.cc
  panels/transport.cc
  panels/verdict.cc
  panels/waiting.cc
  panels/window.cc
  platform/composing.cc
  platform/frame.cc
  platform/input.cc
  platform/keyboard.cc
  platform/png.cc
  platform/seating.cc
  platform/settling.cc
  platform/ui_dump.cc
  state/changes.cc
  state/draft.cc
  state/draft_keys.cc
  state/file_dialog.cc
  state/files.cc
  state/folder.cc
  state/keeping.cc
  state/layout.cc
  state/leaving.cc
  state/manual_pages.cc
  state/lesson_run.cc
  state/look.cc
  state/playback.cc
  state/program.cc
  state/puzzle_run.cc
  state/recent.cc
  state/reworded_offers.cc
  state/scenario_disks.cc
  state/session_run.cc
  state/settings.cc
  state/shown.cc
  state/played_preview.cc
  state/source_watch.cc
  state/spare_note.cc
  state/story_start.cc
  state/story_view.cc
  state/text_work.cc
  state/traced_run.cc
  state/ui_state.cc
  state/violations.cc
  state/work.cc
  widgets/clipboard.cc
  widgets/code_boxes.cc
  widgets/column.cc
  widgets/discs.cc
  widgets/fonts.cc
  widgets/gui.cc
  widgets/imgui_back_end.cc
  widgets/imgui_versions.cc
  widgets/kept_drawings.cc
  widgets/keys.cc
  widgets/pictures.cc
  widgets/pieces.cc
  widgets/plain_field.cc
  widgets/rich_text.cc
  widgets/stand_ins.cc
  widgets/style.cc
  widgets/text_field.cc
  widgets/text_field_input.cc
  widgets/text_rows.cc
  widgets/widgets.cc
  ${on_desktops}
)
add_subdirectory(panels/dialogs)
add_subdirectory(panels/lecture_editor)
add_subdirectory(panels/lessons)
add_subdirectory(panels/pages)
add_subdirectory(panels/script)
add_subdirectory(panels/set_up)
add_subdirectory(panels/story)
# The browser build compiles two halves, so that two cores can share the work. cmake/folders.cmake cuts the sources finer.
get_target_property(sources ui SOURCES)
set_target_properties(ui PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP app)
list(FILTER sources INCLUDE REGEX "(^|/)panels/")
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP panels)
file(GLOB examples CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}/assets/examples ${PROJECT_SOURCE_DIR}/assets/examples/*.scenario)
set(texts app/front_ends/window/state/built_in_texts.h)
raftarium_embed(example_files.cc HEADER ${texts} FUNCTION ui::example_files FOLDER ${PROJECT_SOURCE_DIR}/assets/examples FILES ${examples})
# Help has the manual's table of contents, and each page that it lists before the internals.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/README.md)
file(READ ${PROJECT_SOURCE_DIR}/docs/README.md contents)
string(REGEX REPLACE "## Internals.*" "" contents "${contents}")
string(REGEX MATCHALL "[a-z.-]+[.]md" manual_pages "${contents}")
raftarium_embed(manual_files.cc HEADER ${texts} FUNCTION ui::manual_files FOLDER ${PROJECT_SOURCE_DIR}/docs FILES README.md ${manual_pages})
# They have a library of their own, so that a change to the manual compiles little.
raftarium_library(ui_texts ${CMAKE_CURRENT_BINARY_DIR}/example_files.cc ${CMAKE_CURRENT_BINARY_DIR}/manual_files.cc)
# These files write tens of thousands of vertices in each frame.
# g++ 12 crashes if they get a header that was precompiled with -Og, as in the preset daily.
if(CMAKE_UNITY_BUILD)
  set_source_files_properties(widgets/imgui_back_end.cc widgets/kept_drawings.cc widgets/rasteriser.cc
    PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Release>:-O3>)
endif()
target_link_libraries(ui
  PUBLIC core_check drawn explore exporter explain file_kinds own_lecture story_cards why step script host wall lesson progress puzzle scene session scenario check sim raftarium::imgui
  PRIVATE exercise_files os ui_texts raftarium::stb $<TARGET_NAME_IF_EXISTS:network>)

if(RAFTARIUM_UI AND NOT EMSCRIPTEN)
  # GLFW 3.3 does not pass on all that X reports about keys.
  set(x_keyboard platform/x_keyboard_none.cc)
  if(TARGET X11::X11 AND glfw3_VERSION VERSION_LESS 3.4)
    set(x_keyboard platform/x_keyboard.cc)
    set(xlib X11::X11)
  endif()
  raftarium_library(ui_window COLD
    platform/bench_window.cc platform/gl_renderer.cc platform/glfw_platform.cc platform/glfw_window.cc platform/screen.cc
    platform/hall_windows.cc ${x_keyboard})
  # Xlib's macros would clash with names in other files.
  set_source_files_properties(platform/x_keyboard.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(ui_window PUBLIC ui PRIVATE os os_window ${xlib} ${CMAKE_DL_LIBS})
endif()
