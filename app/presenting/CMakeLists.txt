raftarium_library(presenting
  PRECOMPILED app/simulation/session/session.h
  caption.cc
  lecture.cc
  movement.cc
  offers.cc
  pictures.cc
  stage.cc
)
target_link_libraries(presenting PUBLIC explain lesson scene session)
