# A browser has no libraries of its own. They are compiled from the sources that scripts/web has fetched, under the
# names that libraries.cmake gives them on a desktop.
include(${CMAKE_CURRENT_LIST_DIR}/foreign.cmake)
set(sources ${PROJECT_SOURCE_DIR}/build/web/sources)

# Libraries that are headers alone come from this machine's packages.
foreach(library nlohmann_json::nlohmann_json raftarium::xxhash)
  add_library(${library} INTERFACE IMPORTED)
  target_include_directories(${library} INTERFACE ${sources}/headers)
endforeach()
stb_from_headers(${sources}/headers)

foreign_library(sqlite3 SQLite3::SQLite3 ${sources}/sqlite3/sqlite3.c)
target_include_directories(sqlite3 SYSTEM PUBLIC ${sources}/sqlite3)
# As Debian builds it, where that shows in a database file; what nobody here calls is left out.
target_compile_definitions(sqlite3 PRIVATE
  SQLITE_SECURE_DELETE SQLITE_THREADSAFE=0 SQLITE_OMIT_LOAD_EXTENSION SQLITE_OMIT_DEPRECATED
  SQLITE_OMIT_JSON SQLITE_OMIT_DATETIME_FUNCS SQLITE_OMIT_SHARED_CACHE SQLITE_OMIT_AUTHORIZATION
  SQLITE_OMIT_DESERIALIZE SQLITE_OMIT_COMPILEOPTION_DIAGS SQLITE_OMIT_INTROSPECTION_PRAGMAS SQLITE_OMIT_SCHEMA_PRAGMAS
  SQLITE_DEFAULT_MEMSTATUS=0)

set(files adler32 compress crc32 deflate infback inffast inflate inftrees trees uncompr zutil)
list(TRANSFORM files PREPEND ${sources}/zlib/)
list(TRANSFORM files APPEND .c)
foreign_library(zlib ZLIB::ZLIB ${files})
target_include_directories(zlib SYSTEM PUBLIC ${sources}/zlib)

foreign_library(md4c PkgConfig::MD4C ${sources}/md4c/src/md4c.c)
target_include_directories(md4c SYSTEM PUBLIC ${sources}/md4c/src)
target_compile_definitions(md4c PRIVATE MD4C_USE_UTF8)

re2_from_sources(${sources}/re2)
protobuf_from_sources(${sources}/protobuf)

imgui_from_sources(${sources}/imgui)
# WebGL draws no triangles relative to a vertex, so indices must reach all of them.
target_compile_definitions(imgui_sources PUBLIC "ImDrawIdx=unsigned int" IMGUI_IMPL_OPENGL_ES3
  IMGUI_DISABLE_DEMO_WINDOWS IMGUI_DISABLE_METRICS_WINDOW)
