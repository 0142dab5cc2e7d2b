// The files of app/export/player, which the build embeds in the program.
#pragma once

#include <string_view>

namespace exporter {

struct PlayerFile {
  std::string_view text;
  std::string_view sha256;  // in hexadecimal digits
};
extern const PlayerFile kPageFile, kStyleFile, kScriptFile;
// The same for a story in the class picture.
extern const PlayerFile kClassPageFile, kClassStyleFile, kClassScriptFile;

}  // namespace exporter
