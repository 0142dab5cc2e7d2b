// The font files of exported pages: those of the window, and which of them a text is drawn with.
#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "app/pictures/scene/display_list.h"

namespace exporter {

struct FaceFile {
  const char* file;
  const char* folder;   // below a fonts folder, as Debian lays it out
  const char* package;  // of Debian
  const char* like;     // what takes its place where it is missing, as fontconfig is asked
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
// For keys, values and titles in Chinese; the rest of the picture does without.
constexpr FaceFile kWide = {"wqy-microhei.ttc", "truetype/wqy", "fonts-wqy-microhei",
                            "sans-serif:lang=zh-cn", U'选'};
constexpr std::size_t kWideIndex = kFaceFiles.size();
constexpr char32_t kMissing = 0x25A1;

std::size_t face_index(scene::Face face, int weight);

// Takes it off `text`, which is well-formed UTF-8 as display lists hold it.
char32_t next_character(std::string_view& text, int& bytes);

}  // namespace exporter
