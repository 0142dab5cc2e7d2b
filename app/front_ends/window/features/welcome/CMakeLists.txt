target_sources(ui PRIVATE
  actions.cc
  feature.cc
  requests.cc
  tour.cc
  welcome.cc
  drawings/course.cc
  drawings/course_path.cc
  drawings/spotlight.cc
  drawings/welcome.cc
  drawings/welcome_pictures.cc)
