raftarium_library(host COLD
  detour.cc
  games.cc
  host.cc
  line.cc
  offers.cc
  packing.cc
  phone_picture.cc
  polls.cc
  write_ledger.cc
)
target_link_libraries(host PUBLIC presenting room lesson session scene PRIVATE explain exporter)
