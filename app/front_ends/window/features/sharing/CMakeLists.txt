target_sources(ui PRIVATE
  export_dialog.cc
  exporting.cc
  link_dialog.cc
  played_preview.cc
  drawings/share_preview.cc)
