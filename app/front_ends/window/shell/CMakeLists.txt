target_sources(ui PRIVATE
  actions.cc
  feature.cc
  header.cc
  manual_pages.cc
  menu_bar.cc
  requests.cc
  splitters.cc
  dialogs/examples.cc
  dialogs/file_dialog.cc
  dialogs/keep_folder.cc
  dialogs/keys_dialog.cc
  dialogs/manual.cc
  dialogs/menu_dialog.cc
  dialogs/new_run.cc
  dialogs/palette.cc
  dialogs/recover.cc
  dialogs/settings.cc)
