raftarium_library(desk_picture
  PRECOMPILED app/simulation/cluster/view.h
  chart.cc
  cutting.cc
  desk_clients.cc
  desk_ring.cc
  fact_sign.cc
  history.cc
  inbox.cc
  leadership.cc
  log_cells.cc
  logs.cc
  seats.cc
  sequence.cc
  sequence_arrows.cc
  sequence_axis.cc
  sequence_ground.cc
  sequence_labels.cc
  sequence_lines.cc
  sequence_model.cc
  sequence_plan.cc
  sequence_signs.cc
  sequence_stops.cc
  tape.cc
  tape_marks.cc
  tick_shares.cc
)
target_link_libraries(desk_picture PUBLIC signs PRIVATE characters)
