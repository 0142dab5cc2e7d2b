# The claims link nothing that tells a run. Only the tests that fetch the sentences do.
raftarium_test_library(story_claims
  command_claims.cc
  election_claims.cc
  known_run.cc
  log_claims.cc
  outlook_claims.cc
  picture_claims.cc
  question_claims.cc
  rare_runs.cc
  reading.cc
  request_claims.cc
  standing_claims.cc
  step_claims.cc
  write_claims.cc
  LIBS claims scene)

raftarium_test(story_claims_tests
  drafts_test.cc
  pictures_test.cc
  LIBS story_claims story explain exporter)
