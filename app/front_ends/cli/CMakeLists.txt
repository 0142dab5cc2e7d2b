# Under Node.js, app/front_ends/node has other files in their place.
set(on_desktops cmd_bench.cc cmd_menu.cc system.cc)
if(EMSCRIPTEN)
  set(on_desktops)
endif()

raftarium_library(raftarium_cli COLD
  PRECOMPILED app/simulation/session/session.h
  account_json.cc
  account_text.cc
  arguments.cc
  cli.cc
  cmd_branches.cc
  cmd_class.cc
  cmd_disk.cc
  cmd_disk_show.cc
  cmd_examples.cc
  cmd_exercises.cc
  cmd_explain.cc
  cmd_explore.cc
  cmd_export.cc
  cmd_fuzz.cc
  cmd_interact.cc
  cmd_lesson.cc
  cmd_logs.cc
  cmd_link.cc
  cmd_picture.cc
  cmd_recover.cc
  cmd_replay.cc
  cmd_run.cc
  cmd_story.cc
  cmd_why.cc
  explain_source.cc
  decisions_output.cc
  failed_run.cc
  generate.cc
  inputs.cc
  line_results.cc
  opened.cc
  options.cc
  output.cc
  reference.cc
  run_report.cc
  run_seeds.cc
  story_output.cc
  tick_output.cc
  why_failed.cc
  why_output.cc
  written_files.cc
  ${on_desktops})
target_link_libraries(raftarium_cli
  PUBLIC readers session
  PRIVATE drawn exercise_files file_kinds fuzz explore exporter interact lesson os own_lecture pages progress puzzle script step story_cards why)
target_compile_definitions(raftarium_cli PRIVATE RAFTARIUM_VERSION="${PROJECT_VERSION}")
if(EMSCRIPTEN)
  target_compile_definitions(raftarium_cli PRIVATE RAFTARIUM_HAS_WINDOW)
  return()
endif()
target_link_libraries(raftarium_cli PRIVATE bench)
# The window and its pictures, where this build has them.
if(TARGET ui)
  target_link_libraries(raftarium_cli PRIVATE ui)
  target_compile_definitions(raftarium_cli PRIVATE RAFTARIUM_HAS_PICTURES)
endif()
if(TARGET ui_window)
  target_link_libraries(raftarium_cli PRIVATE ui_window)
  target_compile_definitions(raftarium_cli PRIVATE RAFTARIUM_HAS_WINDOW)
endif()

add_executable(raftarium main.cc)
target_link_libraries(raftarium PRIVATE raftarium_cli os raftarium_warnings)
# The compiler's standard library may be newer than that of the system on which the package is installed.
if(LINUX AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_link_options(raftarium PRIVATE -static-libstdc++ -static-libgcc)
endif()
if(MIMALLOC_LIBRARY)
  target_sources(raftarium PRIVATE allocation.cc)
  target_link_libraries(raftarium PRIVATE ${MIMALLOC_LIBRARY})
endif()
if(WIN32)
  # It opens no console. app/support/os/windows/terminal.c says how shells start it.
  target_link_options(raftarium PRIVATE -mwindows -Wl,--stack,8388608)
  target_sources(raftarium PRIVATE ${RAFTARIUM_RESOURCES})
  add_dependencies(raftarium raftarium_terminal)
endif()
