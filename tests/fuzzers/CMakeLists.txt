# Where the sanitizers look on: the corpus is a test of the preset asan.
if(NOT RAFTARIUM_SANITIZE)
  return()
endif()

set(targets scenario_text recording_bytes recording_edits lesson trace history database_bytes database_rows
    core_messages)

add_library(fuzz_targets STATIC fuzz_core.cc fuzz_database.cc fuzz_recording.cc fuzz_texts.cc)
target_include_directories(fuzz_targets PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(fuzz_targets PUBLIC lesson trace_readers session storage kv PRIVATE raftarium_warnings)

raftarium_test(fuzzer_tests corpus_test.cc LIBS fuzz_targets)

# libFuzzer's programs: build asan fuzzers.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # What the targets reach tells libFuzzer which branches it takes. In other code that would cost a tenth
  # of the compiler's time for nothing.
  foreach(library raft raft_wire kv storage sim words teller check scenario session lesson simulation_bundle cold_bundle fuzz_targets)
    if(TARGET ${library})
      target_compile_options(${library} PRIVATE -fsanitize=fuzzer-no-link)
    endif()
  endforeach()
  add_custom_target(fuzzers)
  foreach(target ${targets})
    raftarium_tool(fuzz_${target} EXCLUDE_FROM_ALL entry.cc LIBS fuzz_targets)
    target_compile_definitions(fuzz_${target} PRIVATE RAFTARIUM_FUZZ_TARGET=${target})
    target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzzers fuzz_${target})
  endforeach()
endif()
