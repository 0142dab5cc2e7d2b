# Finds every library of the desktop program and of its tests, before anything is compiled.
include(${CMAKE_CURRENT_LIST_DIR}/foreign.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/missing.cmake)

set(RAFTARIUM_SOURCES ${PROJECT_SOURCE_DIR}/build/sources CACHE PATH "Where scripts/setup has unpacked what has no package")

option(RAFTARIUM_CXX_FROM_SOURCES "Compile RE2 and protobuf from RAFTARIUM_SOURCES, as another standard library needs" OFF)

# need_module(NAME APT_PACKAGE PREFIX modules of pkg-config...) makes the target PkgConfig::PREFIX.
macro(need_module name apt_package prefix)
  if(PKG_CONFIG_FOUND)
    pkg_check_modules(${prefix} QUIET IMPORTED_TARGET GLOBAL ${ARGN})
    if(NOT TARGET PkgConfig::${prefix})
      missing("${name}" ${apt_package})
    endif()
  endif()
endmacro()

if((CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16) OR
   (CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 20) OR
   (CMAKE_CXX_COMPILER_ID STREQUAL "AppleClang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 17))
  # CMake remembers the compiler, and reads CXX only without its cache.
  message(FATAL_ERROR "Raftarium needs g++ 16, clang++ 20 or Apple's clang 17, or a later one, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
    "Install a newer compiler, and name it in CXX. For example:\n"
    "  rm \"${CMAKE_BINARY_DIR}/CMakeCache.txt\" && CXX=g++-16 scripts/run\n"
    "With micromamba on the PATH, set-up fetches g++ 16 by itself. "
    "Or use Raftarium's download, which needs no build: see docs/downloads.md.")
endif()

need_package(pkg-config pkg-config PkgConfig)
need_package("Python 3" python3 Python3 COMPONENTS Interpreter)
need_sqlite()
need_package(zlib zlib1g-dev ZLIB)
need_package("JSON for Modern C++" nlohmann-json3-dev nlohmann_json)
need_module(Cairo libcairo2-dev CAIRO cairo cairo-ft cairo-pdf cairo-svg freetype2)
need_module(fontconfig libfontconfig-dev FONTCONFIG fontconfig)
# Debian's CMake files of md4c ask for its HTML library, too, which libmd4c-dev does not bring.
need_module(md4c libmd4c-dev MD4C md4c)
need_module(libmicrohttpd libmicrohttpd-dev MICROHTTPD libmicrohttpd)
need_module(libcurl libcurl4-openssl-dev CURL libcurl)
if(PKG_CONFIG_FOUND AND NOT APPLE)
  pkg_check_modules(DBUS QUIET dbus-1)
endif()

if(RAFTARIUM_CXX_FROM_SOURCES)
  re2_from_sources(${RAFTARIUM_SOURCES}/re2)
  protobuf_from_sources(${RAFTARIUM_SOURCES}/protobuf)
else()
  need_module(RE2 libre2-dev RE2 re2)
  if(TARGET PkgConfig::RE2)
    # Only the linker needs -pthread. A source that is compiled with it cannot use our precompiled headers.
    list(REMOVE_ITEM RE2_CFLAGS_OTHER -pthread)
    set_property(TARGET PkgConfig::RE2 PROPERTY INTERFACE_COMPILE_OPTIONS ${RE2_CFLAGS_OTHER})
  endif()
  # Only protobuf's own CMake files know the parts of Abseil that its later versions need. Debian has no such files.
  find_package(Protobuf CONFIG QUIET)
  if(NOT Protobuf_FOUND)
    need_package(protobuf libprotobuf-dev Protobuf MODULE)
  endif()
  if(NOT TARGET protobuf::protoc)
    missing(protoc protobuf-compiler)
  endif()
endif()

# need_header(NAME APT_PACKAGE LIBRARY arguments of find_path...) makes the target raftarium::LIBRARY, which is headers alone.
function(need_header name apt_package library)
  string(TOUPPER ${library}_FOLDER folder)
  find_path(${folder} ${ARGN})
  if(${folder})
    add_library(raftarium::${library} INTERFACE IMPORTED)
    target_include_directories(raftarium::${library} INTERFACE ${${folder}})
  else()
    missing(${name} ${apt_package})
  endif()
endfunction()
need_header(xxHash libxxhash-dev xxhash xxhash.h)
need_header(utfcpp libutfcpp-dev utfcpp utf8/unchecked.h PATH_SUFFIXES utf8cpp)

# Linked statically, so that the package needs no further one.
find_path(QRCODEGEN_FOLDER qrcodegen.hpp PATH_SUFFIXES qrcodegen)
find_library(QRCODEGEN_LIBRARY libqrcodegencpp.a)
if(QRCODEGEN_FOLDER AND QRCODEGEN_LIBRARY AND NOT RAFTARIUM_CXX_FROM_SOURCES)
  add_library(raftarium::qrcodegen INTERFACE IMPORTED)
  target_include_directories(raftarium::qrcodegen INTERFACE ${QRCODEGEN_FOLDER})
  target_link_libraries(raftarium::qrcodegen INTERFACE ${QRCODEGEN_LIBRARY})
elseif(EXISTS ${RAFTARIUM_SOURCES}/qr-code-generator)
  foreign_library(qrcodegen raftarium::qrcodegen ${RAFTARIUM_SOURCES}/qr-code-generator/cpp/qrcodegen.cpp)
  target_include_directories(qrcodegen SYSTEM PUBLIC ${RAFTARIUM_SOURCES}/qr-code-generator/cpp)
else()
  missing("QR Code generator" libqrcodegencpp-dev)
endif()

find_path(STB_FOLDER stb/stb_image.h PATHS ${RAFTARIUM_SOURCES})
find_library(STB_LIBRARY stb)
if(NOT STB_FOLDER)
  missing(stb libstb-dev)
elseif(STB_LIBRARY)
  add_library(raftarium::stb INTERFACE IMPORTED)
  target_include_directories(raftarium::stb INTERFACE ${STB_FOLDER})
  target_link_libraries(raftarium::stb INTERFACE ${STB_LIBRARY})
else()
  stb_from_headers(${STB_FOLDER})
endif()

include(${CMAKE_CURRENT_LIST_DIR}/imgui.cmake)

if(RAFTARIUM_UI)
  need_package("GLFW 3.3 or later" libglfw3-dev glfw3 3.3)
  if(NOT APPLE)
    find_package(X11 QUIET)
    find_program(GLAD_EXECUTABLE NAMES glad glad2)
    if(NOT GLAD_EXECUTABLE)
      missing("glad 2" python3-glad)
    else()
      # glad 1 has the same name, but another command line. So its package is no advice.
      execute_process(COMMAND ${GLAD_EXECUTABLE} --help OUTPUT_VARIABLE glad_help ERROR_QUIET)
      if(glad_help MATCHES "--generator")
        message(FATAL_ERROR "Raftarium needs glad 2, but ${GLAD_EXECUTABLE} is older. Install the package glad2 from conda-forge, and name its "
          "program with -DGLAD_EXECUTABLE=PATH. Or use Raftarium's download, which needs no build: see docs/downloads.md.")
      endif()
    endif()
  endif()
endif()

if(RAFTARIUM_TESTS)
  need_package(GoogleTest libgtest-dev GTest)
  # Homebrew has none: there the two files of property tests are left out.
  if(APPLE)
    find_package(rapidcheck QUIET)
  else()
    need_package(RapidCheck librapidcheck-dev rapidcheck)
  endif()
endif()

stop_if_anything_is_missing()

# Optional: a sixth of a campaign's time is saved with this allocator. On macOS, linking it does not replace malloc().
if(NOT APPLE AND NOT RAFTARIUM_SANITIZE)
  find_library(MIMALLOC_LIBRARY mimalloc)
endif()
