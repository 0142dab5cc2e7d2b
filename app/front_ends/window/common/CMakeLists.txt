target_sources(ui PRIVATE
  choosing.cc
  commands.cc
  console_words.cc
  dialog_box.cc
  download_hint.cc
  message_actions.cc
  panel_context.cc
  requests.cc
  scaled_copy.cc
  signs.cc
  tab_bar.cc)
