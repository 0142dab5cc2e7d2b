#include "app/export/pptx/fonts.h"

#include <algorithm>

#include "app/export/pptx/arial_widths.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"

namespace exporter::pptx {
namespace {

constexpr int kFontUnits = 2048, kCourierWidth = 1229, kUnknownWidth = 2400, kEmojiWidth = 2900;
constexpr int kScriptGap = 512;

bool is_square(std::string_view character) {
  return character.size() > 2 && characters::columns_of(character) == 2;
}

// Among Chinese characters, a program may take these signs from the Chinese font.
bool may_be_square(char32_t code) {
  return code >= 0x2000 || std::u32string_view(U"§°±·×÷").find(code) != std::u32string_view::npos;
}

int font_units_of(char32_t code, scene::Face face, bool bold) {
  std::size_t before = 0;
  for (const CodeRange& range : kArialRanges) {
    if (code >= range.first && code <= range.last) {
      if (face == scene::Face::kMono) return kCourierWidth;
      return (bold ? kArialBoldWidths : kArialWidths)[before + code - range.first];
    }
    before += range.last - range.first + 1;
  }
  if (code >= 0x2190 && code <= 0x22FF) return kFontUnits;  // arrows and mathematical signs
  return code >= 0x2300 ? kEmojiWidth : kUnknownWidth;
}

}  // namespace

bool has_chinese(std::string_view text) {
  if (characters::is_plain(text)) return false;
  for (std::string_view one; !text.empty(); text.remove_prefix(one.size())) {
    one = characters::bytes_at(text, 0);
    if (is_square(one)) return true;
  }
  return false;
}

bool ScriptChanges::at(std::string_view character) {
  if (character == " ") return false;
  const bool chinese = is_square(character), changes = in_chinese_.value_or(chinese) != chinese;
  in_chinese_ = chinese;
  return changes;
}

std::string tight_label(std::string_view text, scene::Face face) {
  if (face == scene::Face::kMono || characters::is_plain(text)) return std::string(text);
  std::string tight;
  ScriptChanges changes;
  for (std::string_view one; !text.empty(); text.remove_prefix(one.size())) {
    one = characters::bytes_at(text, 0);
    if (changes.at(one) && tight.ends_with(' ')) tight.pop_back();
    tight += one;
  }
  return tight;
}

float DeckMeasure::width(std::string_view text, float size, scene::Face face, int weight) const {
  const bool chinese = words::language() == words::Language::kChinese || has_chinese(text);
  const std::string tight = tight_label(text, face);
  text = tight;
  std::int64_t sum = 0;
  ScriptChanges changes;
  for (std::string_view one; !text.empty(); text.remove_prefix(one.size())) {
    const characters::Character character = characters::character_at(text, 0);
    one = text.substr(0, std::max<std::size_t>(1, character.bytes));
    const int own =
        is_square(one) ? kFontUnits : font_units_of(character.code, face, is_bold(weight));
    sum += chinese && may_be_square(character.code) ? std::max(own, kFontUnits) : own;
    if (changes.at(one)) sum += kScriptGap;
  }
  return static_cast<float>(sum) * size / kFontUnits;
}

}  // namespace exporter::pptx
