// The fonts of a deck, and their widths. A deck embeds no font, so it names those that a teacher's
// computer has. Each slide is laid out in their widths.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/pictures/scene/display_list.h"

namespace exporter::pptx {

inline constexpr std::string_view kSansFont = "Arial", kCodeFont = "Courier New";
// Windows and Office for Mac have it. Any font that replaces it has the same square characters.
inline constexpr std::string_view kChineseFont = "Microsoft YaHei";
// The height of a single-spaced line, as a multiple of the font's size.
inline constexpr float kSingleSpacing = 1.2F;

inline bool is_bold(int weight) { return weight >= 600; }
// Also true for Japanese and Korean.
bool has_chinese(std::string_view text);

// Finds the places between Chinese and other letters, where Impress adds a gap.
class ScriptChanges {
 public:
  // Call it for each character in turn. Returns true if a gap comes before it.
  bool at(std::string_view character);

 private:
  std::optional<bool> in_chinese_;
};

// Returns a label without the blanks at such gaps, so that it is no wider than in the PDF. Code
// keeps its blanks.
std::string tight_label(std::string_view text, scene::Face face);

// Measures a text as tight_label() returns it. A character whose width depends on the computer gets
// a generous one.
class DeckMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, float size, scene::Face face, int weight) const override;
};

}  // namespace exporter::pptx
