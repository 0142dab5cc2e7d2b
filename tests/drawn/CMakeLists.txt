raftarium_test(drawn_tests
  answers_test.cc
  boot_test.cc
  brute_force_test.cc
  campaigns_test.cc
  edit_test.cc
  exercises_test.cc
  forms_test.cc
  open_terms_test.cc
  own_logs_test.cc
  practice_test.cc
  proof_draft_test.cc
  read_back_test.cc
  reader_test.cc
  witnesses_test.cc
  LIBS story drawn exercises fuzz presenting why nlohmann_json::nlohmann_json)
