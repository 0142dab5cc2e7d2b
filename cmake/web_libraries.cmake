# A browser has no libraries of its own. They are compiled from the sources that scripts/web has fetched, under the
# names that libraries.cmake gives them on a desktop.
include(${CMAKE_CURRENT_LIST_DIR}/foreign.cmake)
set(sources ${PROJECT_SOURCE_DIR}/build/web/sources)

common_from_sources(${sources})
# As Debian builds it, where that shows in a database file; what nobody here calls is left out.
target_compile_definitions(sqlite3 PRIVATE
  SQLITE_SECURE_DELETE SQLITE_THREADSAFE=0 SQLITE_OMIT_LOAD_EXTENSION SQLITE_OMIT_DEPRECATED
  SQLITE_OMIT_JSON SQLITE_OMIT_DATETIME_FUNCS SQLITE_OMIT_SHARED_CACHE SQLITE_OMIT_AUTHORIZATION
  SQLITE_OMIT_DESERIALIZE SQLITE_OMIT_COMPILEOPTION_DIAGS SQLITE_OMIT_INTROSPECTION_PRAGMAS SQLITE_OMIT_SCHEMA_PRAGMAS
  SQLITE_OMIT_OR_OPTIMIZATION SQLITE_OMIT_LIKE_OPTIMIZATION SQLITE_OMIT_AUTOMATIC_INDEX SQLITE_OMIT_XFER_OPT
  SQLITE_OMIT_FOREIGN_KEY SQLITE_OMIT_INCRBLOB SQLITE_OMIT_WAL SQLITE_OMIT_EXPLAIN SQLITE_OMIT_DECLTYPE
  SQLITE_UNTESTABLE SQLITE_DEFAULT_MEMSTATUS=0)

# WebGL draws no triangles relative to a vertex, so indices must reach all of them.
target_compile_definitions(imgui_sources PUBLIC "ImDrawIdx=unsigned int" IMGUI_IMPL_OPENGL_ES3
  IMGUI_DISABLE_DEMO_WINDOWS IMGUI_DISABLE_METRICS_WINDOW)
