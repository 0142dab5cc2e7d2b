raftarium_library(characters
  json_writer.cc
  meant.cc
  unicode.cc)
