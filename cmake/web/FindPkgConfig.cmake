# What the build asks pkg-config for, from sources.
include(${CMAKE_CURRENT_LIST_DIR}/sources.cmake)

function(pkg_check_modules prefix)
  if(TARGET PkgConfig::${prefix})
    return()
  endif()
  if(prefix STREQUAL "MD4C")
    web_library(md4c PkgConfig::MD4C ${WEB_SOURCES}/md4c/src/md4c.c)
    target_include_directories(md4c SYSTEM PUBLIC ${WEB_SOURCES}/md4c/src)
    target_compile_definitions(md4c PRIVATE MD4C_USE_UTF8)
  elseif(prefix STREQUAL "RE2")
    file(GLOB files ${WEB_SOURCES}/re2/re2/*.cc)
    web_library(re2 PkgConfig::RE2 ${files} ${WEB_SOURCES}/re2/util/rune.cc ${WEB_SOURCES}/re2/util/strutil.cc)
    target_include_directories(re2 SYSTEM PUBLIC ${WEB_SOURCES}/re2)
  elseif(prefix STREQUAL "IMGUI")
    set(files imgui.cpp imgui_draw.cpp imgui_tables.cpp imgui_widgets.cpp
      backends/imgui_impl_opengl3.cpp misc/cpp/imgui_stdlib.cpp)
    list(TRANSFORM files PREPEND ${WEB_SOURCES}/imgui/)
    web_library(imgui PkgConfig::IMGUI ${files})
    target_include_directories(imgui SYSTEM PUBLIC ${WEB_SOURCES}/imgui ${WEB_SOURCES}/imgui/misc/cpp)
    # WebGL draws no triangles relative to a vertex, so indices must reach all of them.
    target_compile_definitions(imgui PUBLIC "ImDrawIdx=unsigned int" IMGUI_IMPL_OPENGL_ES3
      IMGUI_DISABLE_DEMO_WINDOWS IMGUI_DISABLE_METRICS_WINDOW)
  else()
    message(FATAL_ERROR "the browser edition has no ${prefix}")
  endif()
endfunction()


# Debian's archive has its functions; here they come from its headers.
if(NOT TARGET stb)
  file(GENERATE OUTPUT ${PROJECT_BINARY_DIR}/stb.c CONTENT
"#define STB_IMAGE_IMPLEMENTATION
#include <stb/stb_image.h>
#define STB_IMAGE_WRITE_IMPLEMENTATION
#include <stb/stb_image_write.h>
#define STB_TRUETYPE_IMPLEMENTATION
#include <stb/stb_truetype.h>
")
  add_library(stb STATIC ${PROJECT_BINARY_DIR}/stb.c)
  target_compile_options(stb PRIVATE -w)
endif()
set(PkgConfig_FOUND TRUE)
