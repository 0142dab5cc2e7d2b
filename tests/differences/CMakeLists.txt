raftarium_test(differences_tests
  correct_code_test.cc
  planted_test.cc
  traces_test.cc
  LIBS check explain fuzz core_check session nlohmann_json::nlohmann_json)
