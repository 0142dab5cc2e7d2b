raftarium_library(room COLD
  room.cc
  routes.cc
  wire.cc
)
target_link_libraries(room PRIVATE characters files nlohmann_json::nlohmann_json)
