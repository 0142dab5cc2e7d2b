# The browser build leaves out these files, which draw without a display or start other programs.
set(on_desktops platform/bench_frames.cc state/outside.cc widgets/rasteriser.cc platform/shot.cc)
if(EMSCRIPTEN)
  set(on_desktops)
endif()

raftarium_library(ui
  PRECOMPILED app/front_ends/window/common/panels.h
  app.cc
  app_keys.cc
  features.cc
  platform/composing.cc
  platform/frame.cc
  platform/input.cc
  platform/keyboard.cc
  platform/png.cc
  platform/seating.cc
  platform/settling.cc
  platform/ui_dump.cc
  state/changes.cc
  state/file_dialog.cc
  state/files.cc
  state/folder.cc
  state/keeping.cc
  state/layout.cc
  state/leaving.cc
  state/lesson_run.cc
  state/look.cc
  state/playback.cc
  state/program.cc
  state/puzzle_run.cc
  state/recent.cc
  state/session_run.cc
  state/settings.cc
  state/shown.cc
  state/spare_note.cc
  state/text_work.cc
  state/traced_run.cc
  state/ui_state.cc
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
  widgets/key_names.cc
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
foreach(folder common shell)
  add_subdirectory(${folder})
endforeach()
foreach(feature watch step lessons draw_logs story sharing lectures welcome)
  add_subdirectory(features/${feature})
endforeach()
# The browser build compiles two halves, so that two cores can share the work. cmake/folders.cmake cuts the sources finer.
get_target_property(sources ui SOURCES)
set_target_properties(ui PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP app)
list(FILTER sources INCLUDE REGEX "/features/(watch|step|story)/")
set_source_files_properties(${sources} PROPERTIES UNITY_GROUP modes)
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
  PUBLIC drawn explore exporter explain file_kinds own_lecture story_cards why step script presenting lesson progress puzzle scene session scenario check sim raftarium::imgui
  PRIVATE exercise_files os ui_texts raftarium::stb)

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
