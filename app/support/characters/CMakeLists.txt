raftarium_library(characters
  editable_text.cc
  json_writer.cc
  line_breaks.cc
  meant.cc
  plain_text.cc
  table_cells.cc
  unicode.cc)
