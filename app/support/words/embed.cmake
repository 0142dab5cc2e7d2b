# Writes the entries of the .po files ${IN} as one C++ constant to ${OUT}. A zero byte ends each text. The strings of a .po file are
# those of C, so the compiler joins their lines and reads their escapes.
set(strings "")
foreach(file ${IN})
  file(READ ${file} entries)
  string(REGEX REPLACE "\n#[^\n]*" "" entries "\n${entries}")
  string(REGEX REPLACE "\nmsg(id|str) " "\n\"\\\\0\" " entries "${entries}")
  string(APPEND strings "${entries}")
endforeach()
file(WRITE ${OUT} "#include <string_view>

#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace words {
extern const std::string_view kChineseTable;
namespace {
constexpr char kBytes[] = ${strings};
}
// The first byte ends no text.
constinit const std::string_view kChineseTable{kBytes + 1, sizeof kBytes - 1};
}  // namespace words
")
