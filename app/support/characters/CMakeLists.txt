raftarium_library(characters
  editable_text.cc
  json_writer.cc
  line_breaks.cc
  line_edits.cc
  meant.cc
  plain_text.cc
  printable.cc
  table_cells.cc
  text_search.cc
  unicode.cc)
target_link_libraries(characters PRIVATE raftarium::utfcpp)
