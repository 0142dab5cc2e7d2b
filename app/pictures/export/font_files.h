// The fonts of window and exports on this computer.
#pragma once

#include <string>

#include "app/pictures/export/faces.h"
#include "raft/result.h"

namespace exporter {

struct FontData {
  std::string path;
  int index = 0;  // of the face in its file
  std::string bytes;
  float line = 0;  // ascent plus descent, over the em
};

// The face's own file, from the user's folders or the system's (XDG base directories). If that is
// missing or cannot be read, the most similar font of the system. What is found is read once, and
// stays for as long as the program runs. Errors: kNotFound names the font, the folders searched and
// the package that has it.
Result<const FontData*> font_for(const FaceFile& face);

}  // namespace exporter
