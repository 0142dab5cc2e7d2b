# The claims link nothing that tells a run. Only the tests that fetch the sentences do.
raftarium_test_library(story_claims
  client_outcomes.cc
  command_claims.cc
  election_claims.cc
  election_outcomes.cc
  known_run.cc
  log_claims.cc
  log_outcomes.cc
  main_question_claims.cc
  outcomes.cc
  outlook_claims.cc
  picture_claims.cc
  point_sentence_claims.cc
  point_title_claims.cc
  question_claims.cc
  rare_runs.cc
  reading.cc
  request_claims.cc
  slips.cc
  standing_claims.cc
  step_claims.cc
  stop_claims.cc
  write_claims.cc
  LIBS claims scene)

raftarium_test(story_claims_tests
  card_check.cc
  card_claims.cc
  draft_check.cc
  drafts_test.cc
  pictures_test.cc
  slides_test.cc
  slips_test.cc
  LIBS story_claims caption_claims chain_claims class_claims situation_claims story story_cards explain exporter)
