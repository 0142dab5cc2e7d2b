target_sources(ui PRIVATE
  answers.cc
  draft.cc
  draft_keys.cc
  drawing_file.cc
  exercises_dialog.cc
  exercising.cc
  logs_dialogs.cc
  practice.cc
  set_up.cc
  setting_up.cc
  starts.cc
  drawings/editor.cc
  drawings/pictures.cc)
