target_sources(ui PRIVATE
  actions.cc
  check_job.cc
  core_checking.cc
  core_checks.cc
  core_loop.cc
  core_round.cc
  feature.cc
  own_cores.cc
  own_dialog.cc
  program_page.cc
  recorded_check.cc
  requests.cc
  source_watch.cc)
