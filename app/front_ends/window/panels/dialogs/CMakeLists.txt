target_sources(ui PRIVATE
  dialogs.cc
  export.cc
  file_dialog.cc
  hand_in.cc
  keys_dialog.cc link_dialog.cc
  new_run.cc
  own_dialog.cc
  palette.cc
  room.cc
  search.cc
  settings.cc
  time_dialogs.cc
)
