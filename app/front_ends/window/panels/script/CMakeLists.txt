target_sources(ui PRIVATE
  completion_list.cc
  line_notes.cc
  script.cc
  script_editor.cc
  script_head.cc
  script_lines.cc)
