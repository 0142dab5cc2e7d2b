target_sources(ui PRIVATE
  check_job.cc
  core_checking.cc
  core_checks.cc
  core_loop.cc
  core_round.cc
  own_cores.cc
  own_dialog.cc
  own_sentence.cc
  program_page.cc
  recorded_check.cc
  source_watch.cc)
