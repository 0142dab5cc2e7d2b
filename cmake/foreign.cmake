# Other people's sources, compiled here: for browsers, and where a system has no package.

# foreign_library(NAME TARGET files...): a static library under the name that the rest of the build knows it by.
# It is compiled file by file, and without warnings.
function(foreign_library name alias)
  add_library(${name} STATIC ${ARGN})
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
  target_compile_options(${name} PRIVATE -w)
  add_library(${alias} ALIAS ${name})
endfunction()

function(imgui_from_sources folder)
  set(files imgui.cpp imgui_demo.cpp imgui_draw.cpp imgui_tables.cpp imgui_widgets.cpp
    backends/imgui_impl_opengl3.cpp misc/cpp/imgui_stdlib.cpp)
  list(TRANSFORM files PREPEND ${folder}/)
  foreign_library(imgui_sources raftarium::imgui ${files})
  target_include_directories(imgui_sources SYSTEM PUBLIC ${folder} ${folder}/backends ${folder}/misc/cpp)
  target_link_libraries(imgui_sources PRIVATE ${CMAKE_DL_LIBS})
endfunction()

# FOLDER has stb/stb_image.h. Debian has a library with these functions; elsewhere they come from the headers.
function(stb_from_headers folder)
  file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/stb.c CONTENT
"#define STB_IMAGE_IMPLEMENTATION
#include <stb/stb_image.h>
#define STB_IMAGE_WRITE_IMPLEMENTATION
#include <stb/stb_image_write.h>
#define STB_TRUETYPE_IMPLEMENTATION
#include <stb/stb_truetype.h>
")
  foreign_library(stb_sources raftarium::stb ${PROJECT_BINARY_DIR}/stb.c)
  target_include_directories(stb_sources SYSTEM PUBLIC ${folder})
endfunction()

function(re2_from_sources folder)
  file(GLOB files ${folder}/re2/*.cc)
  foreign_library(re2 PkgConfig::RE2 ${files} ${folder}/util/rune.cc ${folder}/util/strutil.cc)
  target_include_directories(re2 SYSTEM PUBLIC ${folder})
endfunction()

# The runtime for messages that know no names of their own ("lite"), and this machine's protoc.
function(protobuf_from_sources folder)
  file(STRINGS ${folder}/cmake/libprotobuf-lite.cmake files REGEX "[.]cc$")
  list(TRANSFORM files STRIP)
  string(REPLACE "\${protobuf_SOURCE_DIR}" "${folder}" files "${files}")
  foreign_library(protobuf-lite protobuf::libprotobuf ${files})
  target_include_directories(protobuf-lite SYSTEM PUBLIC ${folder}/src)
  find_program(PROTOC protoc REQUIRED)
  add_executable(protobuf::protoc IMPORTED GLOBAL)
  set_target_properties(protobuf::protoc PROPERTIES IMPORTED_LOCATION ${PROTOC})
endfunction()
