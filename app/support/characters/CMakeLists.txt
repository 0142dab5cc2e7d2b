raftarium_library(characters
  meant.cc
  unicode.cc)
