raftarium_library(characters
  json_text.cc
  meant.cc
  unicode.cc)
