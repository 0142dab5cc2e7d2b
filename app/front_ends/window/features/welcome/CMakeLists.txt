target_sources(ui PRIVATE
  tour.cc
  welcome.cc
  drawings/spotlight.cc
  drawings/welcome.cc
  drawings/welcome_pictures.cc)
