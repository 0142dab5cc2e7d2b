raftarium_test(export_tests
  font_files_test.cc
  options_test.cc
  page_data_test.cc
  page_shapes_test.cc
  pptx_test.cc
  story_film_test.cc
  teachers_text_test.cc
  text_test.cc
  vector_clocks_test.cc
  wall_figures_test.cc
  LIBS exporter own_lecture story class_flaws host raftarium::stb GTest::gmock)

add_test(NAME export.files
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/files_test.py
          $<TARGET_FILE:raftarium> ${CMAKE_CURRENT_SOURCE_DIR}/tour.scenario)
# In a real browser; where there is none it says so and is skipped. Debian's selenium is Debian's Python's.
find_program(DEBIAN_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH)
if(NOT DEBIAN_PYTHON)
  set(DEBIAN_PYTHON ${Python3_EXECUTABLE})
endif()
add_test(NAME export.page
  COMMAND ${DEBIAN_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/page_test.py
          $<TARGET_FILE:raftarium> ${CMAKE_CURRENT_SOURCE_DIR}/tour.scenario)
set_tests_properties(export.page PROPERTIES SKIP_RETURN_CODE 77 LABELS smoke TIMEOUT 600)
