// Finds the font files that the window and exports use, and chooses one for each text.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace exporter {

struct FaceFile {
  const char* file;
  const char* folder;   // the subfolder of the fonts folder in which Debian puts the file
  const char* package;  // the Debian package that contains the file
  const char* like;     // the fontconfig pattern for a substitute
  char32_t must_have = U'A';
};

constexpr std::array<FaceFile, 5> kFaceFiles = {{
    {"Inter-Regular.otf", "opentype/inter", "fonts-inter", "Inter,sans-serif"},
    {"Inter-Medium.otf", "opentype/inter", "fonts-inter", "Inter,sans-serif:medium"},
    {"Inter-SemiBold.otf", "opentype/inter", "fonts-inter", "Inter,sans-serif:demibold"},
    {"JetBrainsMono-Regular.ttf", "truetype/jetbrains-mono", "fonts-jetbrains-mono",
     "JetBrains Mono,monospace"},
    {"JetBrainsMono-Bold.ttf", "truetype/jetbrains-mono", "fonts-jetbrains-mono",
     "JetBrains Mono,monospace:bold"},
}};
// This font is optional. Only Chinese keys, values and titles need it.
constexpr FaceFile kWide = {"wqy-microhei.ttc", "truetype/wqy", "fonts-wqy-microhei",
                            "sans-serif:lang=zh-cn", U'选'};
// This one is optional, too. It has signs and emoji, in one colour.
constexpr FaceFile kSigns = {"Symbola_hint.ttf", "truetype/ancient-scripts", "fonts-symbola",
                             "Symbola", U'✅'};
constexpr std::size_t kWideIndex = kFaceFiles.size(), kSignsIndex = kWideIndex + 1;
constexpr std::size_t kAllFaces = kSignsIndex + 1;
constexpr char32_t kMissing = 0x25A1;

std::size_t face_index(scene::Face face, int weight);

// Removes the first UTF-8 character from `text` and returns it. Sets `bytes` to its length.
char32_t next_character(std::string_view& text, int& bytes);

struct FontData {
  std::string path;
  int index = 0;  // the face's position in a file with several faces
  std::string bytes;
  float line = 0;  // ascent plus descent, in ems
};

// Looks for the file in the user's and the system's folders (XDG base directories), then for the
// most similar system font. The result is cached until the program ends. Errors: kNotFound, with a
// message that names the font, the folders searched and the package.
Result<const FontData*> font_for(const FaceFile& face);

// Returns an object that measures text in these fonts. Errors: kNotFound or kCorruption, with a
// message that names the font and its package.
Result<std::unique_ptr<scene::TextMeasure>> load_text_measure();

}  // namespace exporter
