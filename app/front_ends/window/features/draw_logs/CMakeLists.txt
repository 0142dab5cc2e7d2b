target_sources(ui PRIVATE
  actions.cc
  answers.cc
  draft.cc
  draft_keys.cc
  drawing_file.cc
  exercises_dialog.cc
  exercising.cc
  feature.cc
  logs_dialogs.cc
  practice.cc
  requests.cc
  set_up.cc
  setting_up.cc
  starts.cc
  drawings/editor.cc
  drawings/pictures.cc)
