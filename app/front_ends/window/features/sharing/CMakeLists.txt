target_sources(ui PRIVATE
  actions.cc
  export_dialog.cc
  exporting.cc
  feature.cc
  link_dialog.cc
  played_preview.cc
  requests.cc
  drawings/share_preview.cc)
