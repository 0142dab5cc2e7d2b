# What draws without a display, and what other programs do.
set(on_desktops bench_frames.cc outside.cc rasteriser.cc shot.cc)
if(EMSCRIPTEN)
  set(on_desktops)
endif()

raftarium_library(ui
  PRECOMPILED app/ui/panels/panels.h
  actions.cc
  app.cc
  app_actions.cc
  app_layout.cc
  app_requests.cc
  changes.cc
  choosing.cc
  clipboard.cc
  code_boxes.cc
  commands.cc
  complete_frame.cc
  completion.cc
  composing.cc
  departures.cc
  discs.cc
  drift.cc
  exporting.cc
  files.cc
  folder.cc
  fonts.cc
  gui.cc
  guide.cc
  imgui_back_end.cc
  imgui_versions.cc
  input.cc
  kept_drawings.cc
  keyboard.cc
  keys.cc
  learning.cc
  lecture.cc
  lesson_run.cc
  look.cc
  message_actions.cc
  missing_time.cc
  node_actions.cc
  own_cores.cc
  pictures.cc
  playback.cc
  png.cc
  puzzle_run.cc
  puzzling.cc
  quick_actions.cc
  rich_text.cc
  searching.cc
  session_run.cc
  settings.cc
  stand_ins.cc
  style.cc
  traced_run.cc
  ui_dump.cc
  ui_state.cc
  violations.cc
  widgets.cc
  window_actions.cc
  panels/asked_again.cc
  panels/checks.cc
  panels/clients.cc
  panels/comparison.cc
  panels/covered.cc
  panels/cutting.cc
  panels/console.cc
  panels/context_menu.cc
  panels/demo.cc
  panels/dialogs.cc
  panels/disk.cc
  panels/events.cc
  panels/export.cc
  panels/fact_inspector.cc
  panels/file_dialog.cc
  panels/guide_pane.cc
  panels/hand_in.cc
  panels/keys_dialog.cc
  panels/faults.cc
  panels/header.cc
  panels/history.cc
  panels/inspector.cc
  panels/logs.cc
  panels/message_inspector.cc
  panels/mistakes.cc
  panels/moments.cc
  panels/lesson.cc
  panels/lesson_focus.cc
  panels/lesson_list.cc
  panels/lesson_slider.cc
  panels/own_core.cc
  panels/own_dialog.cc
  panels/own_sentence.cc
  panels/palette.cc
  panels/puzzle.cc
  panels/puzzle_list.cc
  panels/newest_answer.cc
  panels/notes.cc
  panels/question.cc
  panels/quick_row.cc
  panels/right_pane.cc
  panels/sequence.cc
  panels/search.cc
  panels/settings.cc
  panels/stage.cc
  panels/stage_head.cc
  panels/store.cc
  panels/story_logs.cc
  panels/time_dialogs.cc
  panels/transport.cc
  panels/waiting.cc
  panels/welcome.cc
  panels/window.cc
  panels/wire_bytes.cc
  ${on_desktops}
)
# Two halves, for two cores.
get_target_property(sources ui SOURCES)
set_target_properties(ui PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP app)
list(FILTER sources INCLUDE REGEX "^panels/")
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP panels)
# The loops that write corners by the ten thousand.
set_source_files_properties(imgui_back_end.cc kept_drawings.cc PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Release>:-O3>)
target_link_libraries(ui
  PUBLIC explore exporter reading lesson memory puzzle scene session scenario check sim raftarium::imgui
  PRIVATE os raftarium::stb)

if(RAFTARIUM_UI AND NOT EMSCRIPTEN)
  # GLFW 3.3 keeps to itself what X tells of keys.
  set(x_keyboard x_keyboard_none.cc)
  if(TARGET X11::X11 AND glfw3_VERSION VERSION_LESS 3.4)
    set(x_keyboard x_keyboard.cc)
    set(xlib X11::X11)
  endif()
  raftarium_library(ui_window COLD
    bench_window.cc gl_frame.cc glfw_keys.cc glfw_platform.cc glfw_window.cc second_window.cc ${x_keyboard})
  # Xlib's macros are names elsewhere.
  set_source_files_properties(x_keyboard.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  target_link_libraries(ui_window PUBLIC ui PRIVATE os glfw ${xlib} ${CMAKE_DL_LIBS})
  target_compile_definitions(ui_window PRIVATE GLFW_INCLUDE_NONE)

  if(APPLE)
    target_link_libraries(ui_window PRIVATE "-framework OpenGL")
  else()
    set(GLAD_DIR ${CMAKE_CURRENT_BINARY_DIR}/glad)
    # --reproducible: from the packaged registry, without the network.
    add_custom_command(OUTPUT ${GLAD_DIR}/src/gl.c ${GLAD_DIR}/include/glad/gl.h
      COMMAND ${GLAD_EXECUTABLE} --quiet --reproducible --api gl:core=3.3 --extensions ""
              --out-path ${GLAD_DIR} c VERBATIM)
    add_library(glad STATIC ${GLAD_DIR}/src/gl.c)
    target_include_directories(glad SYSTEM PUBLIC ${GLAD_DIR}/include)
    target_link_libraries(ui_window PRIVATE glad)
  endif()
endif()
