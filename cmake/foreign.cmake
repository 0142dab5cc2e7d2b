# Other people's sources, compiled here: for browsers, for the downloads, and where a system has no package.

# foreign_library(NAME TARGET files...): a static library under the name that the rest of the build knows it by.
# It is compiled file by file, and without warnings.
function(foreign_library name alias)
  add_library(${name} STATIC ${ARGN})
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
  target_compile_options(${name} PRIVATE -w)
  add_library(${alias} ALIAS ${name})
endfunction()

# c_files_in(OUT FOLDER names...): FOLDER/name.c for each name.
function(c_files_in out folder)
  list(TRANSFORM ARGN PREPEND ${folder}/ OUTPUT_VARIABLE files)
  list(TRANSFORM files APPEND .c)
  set(${out} ${files} PARENT_SCOPE)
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
#define STBI_ONLY_PNG
#define STBI_ONLY_JPEG
#define STBI_ONLY_GIF
#define STBI_ONLY_BMP
#define STBI_NO_FAILURE_STRINGS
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

# What both the browser edition and the downloads compile. SOURCES/headers has the libraries that are headers alone.
function(common_from_sources sources)
  # We read lists of files and settings from the sources, and another version has other ones.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scripts/sources.txt)
  foreach(library nlohmann_json::nlohmann_json raftarium::utfcpp raftarium::xxhash)
    add_library(${library} INTERFACE IMPORTED GLOBAL)
    target_include_directories(${library} INTERFACE ${sources}/headers)
  endforeach()
  stb_from_headers(${sources}/headers)

  foreign_library(sqlite3 SQLite3::SQLite3 ${sources}/sqlite3/sqlite3.c)
  target_include_directories(sqlite3 SYSTEM PUBLIC ${sources}/sqlite3)

  c_files_in(files ${sources}/zlib adler32 compress crc32 deflate infback inffast inflate inftrees trees uncompr zutil)
  foreign_library(zlib ZLIB::ZLIB ${files})
  target_include_directories(zlib SYSTEM PUBLIC ${sources}/zlib)

  foreign_library(md4c PkgConfig::MD4C ${sources}/md4c/src/md4c.c)
  target_include_directories(md4c SYSTEM PUBLIC ${sources}/md4c/src)
  target_compile_definitions(md4c PRIVATE MD4C_USE_UTF8)

  re2_from_sources(${sources}/re2)
  protobuf_from_sources(${sources}/protobuf)
  imgui_from_sources(${sources}/imgui)
endfunction()
