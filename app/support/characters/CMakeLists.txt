raftarium_library(characters
  json_writer.cc
  line_breaks.cc
  meant.cc
  unicode.cc)
