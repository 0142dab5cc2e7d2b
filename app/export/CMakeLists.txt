if(EMSCRIPTEN)
  # Cairo and ffmpeg stay on the desktop, and with them pictures and films.
  set(by_platform no_pictures.cc text_measure_stb.cc)
  # Its job is a global object that needs all exports. In a file of its own, it stays out of the lessons' program, which only writes SVG.
  # So do the files that lead to drafts and to PowerPoint.
  set_source_files_properties(export.cc job.cc slide_files.cc story_run.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
else()
  set(by_platform cairo_back_end.cc documents.cc encoder.cc ffmpeg_features.cc film.cc font_set.cc still.cc)
endif()

set(PLAYER ${CMAKE_CURRENT_BINARY_DIR}/player.cc)
set(PLAYER_FILES player/base.css player/base.js player/class.css player/class.html player/class.js player/lesson.js
  player/page.css player/page.html player/page.js)
list(TRANSFORM PLAYER_FILES PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
add_custom_command(OUTPUT ${PLAYER}
  COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_SOURCE_DIR}/player -DOUT=${PLAYER}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/embed.cmake
  DEPENDS ${PLAYER_FILES} embed.cmake VERBATIM)

# `export` is a word of CMake and of C++.
raftarium_library(exporter
  beats.cc
  class_page.cc
  export.cc
  font_files.cc
  job.cc
  markup.cc
  options.cc
  page.cc
  page_data.cc
  page_shapes.cc
  page_sprites.cc
  page_story.cc
  picture.cc
  pptx/chinese_fit.cc
  pptx/clipping.cc
  pptx/deck_writer.cc
  pptx/figures.cc
  pptx/fonts.cc
  pptx/masters.cc
  pptx/package.cc
  pptx/shape_names.cc
  pptx/shape_xml.cc
  pptx/slide_xml.cc
  pptx/text_xml.cc
  pptx/xml.cc
  previews.cc
  run_json.cc
  shots.cc
  slide_files.cc
  slide_source.cc
  slides.cc
  story_film.cc
  story_run.cc
  svg.cc
  vector_clocks.cc
  view_painter.cc
  walk.cc
  yuv_picture.cc
  ${by_platform}
  ${PLAYER}
)
target_link_libraries(exporter PUBLIC presenting story explain scene session scenario check sim PRIVATE os raftarium::stb)
if(NOT EMSCRIPTEN)
  target_link_libraries(exporter PUBLIC PkgConfig::CAIRO)
endif()

raftarium_library(exercise_files COLD exercise_files.cc)
target_link_libraries(exercise_files PUBLIC exercises os PRIVATE exporter files)
