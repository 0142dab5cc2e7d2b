raftarium_library(files
  deflate.cc
  descriptor.cc
  new_file.cc
  old_text.cc
  packed_files.cc
  program_files.cc
  scratch_folder.cc
  text_file.cc
  text_form.cc
  utf16.cc
  whole_file.cc
  zip.cc)
include(GNUInstallDirs)
target_compile_definitions(files PRIVATE RAFTARIUM_SHARE="${CMAKE_INSTALL_FULL_DATADIR}/raftarium")
target_link_libraries(files PUBLIC raft PRIVATE characters os raftarium::utfcpp ZLIB::ZLIB)

raftarium_library(images image.cc)
target_link_libraries(images PUBLIC raft PRIVATE files words raftarium::stb)

# scripts/release writes the pack.
if(RAFTARIUM_PACK)
  set_source_files_properties(${RAFTARIUM_PACK} PROPERTIES GENERATED ON)
  raftarium_library(own_pack ${RAFTARIUM_PACK})
  target_compile_options(own_pack PRIVATE -Wno-overlength-strings)
  target_link_libraries(files PRIVATE own_pack)
else()
  target_sources(files PRIVATE no_pack.cc)
endif()
