# Writes the player's files as arrays of bytes into OUT, each with the SHA-256 by which the page's
# Content-Security-Policy knows it. Called with -DFOLDER, -DOUT.
set(text "// Made by app/export/embed.cmake.\n#include \"app/export/player.h\"\n\nnamespace exporter {\n")
# Each list has a name, and the files that are joined under it.
foreach(parts "kPageFile;page.html" "kStyleFile;base.css;page.css" "kScriptFile;base.js;lesson.js;page.js"
    "kClassPageFile;class.html" "kClassStyleFile;base.css;class.css" "kClassScriptFile;base.js;lesson.js;class.js")
  list(POP_FRONT parts name)
  set(content "")
  foreach(part ${parts})
    file(READ ${FOLDER}/${part} more)
    string(APPEND content "${more}")
  endforeach()
  string(HEX "${content}" hex)
  string(SHA256 hash "${content}")
  string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${hex}")
  string(APPEND text "namespace {\nconst unsigned char ${name}Bytes[] = {${bytes}};\n}\n"
    "const PlayerFile ${name} = {{reinterpret_cast<const char*>(${name}Bytes), sizeof ${name}Bytes}, \"${hash}\"};\n")
endforeach()
string(APPEND text "}  // namespace exporter\n")
file(WRITE ${OUT} "${text}")
