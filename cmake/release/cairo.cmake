# Cairo with what it needs: pixman, FreeType and libpng. It writes PNG, PDF and SVG, and knows no window system.

# listed_in(OUT MAKEFILE VARIABLE...): the C files that a library's own makefile has in these variables.
function(listed_in out makefile)
  file(READ ${makefile} text)
  string(REPLACE "\\\n" " " text "${text}")
  cmake_path(GET makefile PARENT_PATH folder)
  set(all)
  foreach(variable ${ARGN})
    string(REGEX MATCH "(^|\n)${variable} =[^\n]*" line "${text}")
    string(REGEX MATCHALL "[a-z0-9-]+[.]c" files "${line}")
    list(APPEND all ${files})
  endforeach()
  list(TRANSFORM all PREPEND ${folder}/)
  set(${out} ${all} PARENT_SCOPE)
endfunction()

listed_in(files ${sources}/pixman/pixman/Makefile.sources libpixman_sources)
foreign_library(pixman raftarium::pixman ${files} ${sources}/pixman/pixman/pixman-sse2.c)
target_include_directories(pixman SYSTEM PUBLIC ${sources}/pixman/pixman)
# Only one thread of a process draws.
target_compile_definitions(pixman PRIVATE PACKAGE PIXMAN_NO_TLS)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64 AND NOT APPLE)
  target_compile_definitions(pixman PRIVATE USE_SSE2)
else()
  set_source_files_properties(${sources}/pixman/pixman/pixman-sse2.c PROPERTIES HEADER_FILE_ONLY ON)
endif()

c_files_in(files ${sources}/libpng png pngerror pngget pngmem pngpread pngread pngrio pngrtran pngrutil pngset pngtrans pngwio pngwrite
  pngwtran pngwutil)
configure_file(${sources}/libpng/scripts/pnglibconf.h.prebuilt ${made}/png/pnglibconf.h COPYONLY)
foreign_library(png raftarium::png ${files})
target_include_directories(png SYSTEM PUBLIC ${sources}/libpng ${made}/png)
target_compile_definitions(png PRIVATE PNG_ARM_NEON_OPT=0)
target_link_libraries(png PUBLIC ZLIB::ZLIB)

c_files_in(files ${sources}/freetype/src base/ftbase base/ftbbox base/ftbitmap base/ftdebug base/ftfstype base/ftglyph base/ftinit
  base/ftmm base/ftsynth base/ftsystem base/fttype1 cff/cff gzip/ftgzip psaux/psaux pshinter/pshinter psnames/psnames sfnt/sfnt
  smooth/smooth truetype/truetype)
file(CONFIGURE OUTPUT ${made}/freetype/modules.h CONTENT "FT_USE_MODULE(FT_Driver_ClassRec, tt_driver_class)
FT_USE_MODULE(FT_Driver_ClassRec, cff_driver_class)
FT_USE_MODULE(FT_Module_Class, psaux_module_class)
FT_USE_MODULE(FT_Module_Class, psnames_module_class)
FT_USE_MODULE(FT_Module_Class, pshinter_module_class)
FT_USE_MODULE(FT_Module_Class, sfnt_module_class)
FT_USE_MODULE(FT_Renderer_Class, ft_smooth_renderer_class)
")
foreign_library(freetype raftarium::freetype ${files})
target_include_directories(freetype SYSTEM PUBLIC ${sources}/freetype/include PRIVATE ${made}/freetype)
target_compile_definitions(freetype PRIVATE FT2_BUILD_LIBRARY FT_CONFIG_OPTION_SYSTEM_ZLIB "FT_CONFIG_MODULES_H=<modules.h>")
target_link_libraries(freetype PRIVATE ZLIB::ZLIB)

listed_in(files ${sources}/cairo/src/Makefile.sources cairo_sources _cairo_font_subset_sources _cairo_pdf_operators_sources
  _cairo_deflate_stream_sources cairo_png_sources cairo_pdf_sources cairo_svg_sources cairo_ft_sources)
set(features "#define CAIRO_FEATURES_H\n#define CAIRO_WIN32_STATIC_BUILD\n")
foreach(feature FT_FONT IMAGE_SURFACE MIME_SURFACE OBSERVER_SURFACE PDF_SURFACE PNG_FUNCTIONS RECORDING_SURFACE SVG_SURFACE USER_FONT)
  string(APPEND features "#define CAIRO_HAS_${feature} 1\n")
endforeach()
file(CONFIGURE OUTPUT ${made}/cairo/cairo-features.h CONTENT "${features}")
file(CONFIGURE OUTPUT ${made}/cairo/private/config.h CONTENT "")
foreign_library(cairo PkgConfig::CAIRO ${files})
target_include_directories(cairo SYSTEM PUBLIC ${made}/cairo ${sources}/cairo/src PRIVATE ${made}/cairo/private)
target_compile_definitions(cairo PRIVATE CAIRO_NO_MUTEX NDEBUG HAVE_CXX11_ATOMIC_PRIMITIVES HAVE_STDINT_H HAVE_UINT64_T HAVE___UINT128_T
  SIZEOF_VOID_P=8 SIZEOF_INT=4 SIZEOF_LONG=$<IF:$<BOOL:${WIN32}>,4,8> SIZEOF_LONG_LONG=8 HAVE_FT_LOAD_SFNT_TABLE
  HAVE_FT_GET_X11_FONT_FORMAT HAVE_FT_GLYPHSLOT_EMBOLDEN HAVE_FT_GLYPHSLOT_OBLIQUE HAVE_FT_DONE_MM_VAR
  $<$<NOT:$<BOOL:${WIN32}>>:HAVE_UNISTD_H HAVE_CTIME_R HAVE_GMTIME_R HAVE_LOCALTIME_R>)
# Later compilers refuse what this version does with pointers.
target_compile_options(cairo PRIVATE -std=gnu11 $<$<C_COMPILER_ID:GNU>:-fpermissive>)
target_link_libraries(cairo PUBLIC freetype PRIVATE pixman png)
