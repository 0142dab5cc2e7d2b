# Writes the function page_file() of site.h into OUT. Called with -DFILES, -DOUT.
set(text "// Made by app/addons/room/network/embed.cmake.\n#include \"app/addons/room/network/site.h\"\n\n")
string(APPEND text "std::string network::page_file(std::string_view name) {\n")
foreach(path ${FILES})
  cmake_path(GET path FILENAME name)
  file(READ ${path} content)
  string(APPEND text "  if (name == \"${name}\") return R\"file(${content})file\";\n")
endforeach()
file(WRITE ${OUT} "${text}  return {};\n}\n")
