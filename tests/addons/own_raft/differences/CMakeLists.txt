raftarium_test(differences_tests
  correct_code_test.cc
  planted_test.cc
  reply_cases_test.cc
  traces_test.cc
  LIBS check trace_run fuzz core_check small_cases session nlohmann_json::nlohmann_json)
