// ImGui's fields do not wrap, so this one moves line ends through its text.
#include "app/front_ends/window/panels/story/story.h"
#include "app/front_ends/window/state/soft_lines.h"

namespace ui::drawing {
namespace {

struct Wrapping {
  std::function<std::string(std::string_view, std::size_t& caret)> wrap{};
  std::string before{};  // the text in the last frame
};

// Compares with the last frame: line ends that the user has put in begin paragraphs, and deleting a
// wrap deletes what stands before it.
void take_line_ends(const std::string& before, std::string& text, std::size_t& caret) {
  const std::size_t tail = text.size() - caret;
  if (tail > before.size()) return;
  const std::string_view head(text.data(), caret);
  const auto same =
      static_cast<std::size_t>(std::mismatch(head.begin(), head.end(), before.begin(),
                                             before.end() - static_cast<std::ptrdiff_t>(tail))
                                   .first -
                               head.begin());
  const std::string added = with_gaps(head.substr(same));
  text.replace(same, caret - same, added);
  caret = same + added.size();
  if (!key_pressed(key::kBackspace) || caret == 0 || unwrapped(text) != unwrapped(before)) return;
  std::size_t first = caret - 1;
  while (first > 0 && (static_cast<unsigned char>(text[first]) & 0xC0U) == 0x80U) --first;
  text.erase(first, caret - first);
  caret = first;
}

int follow_prose(ImGuiInputTextCallbackData* field) {
  const auto& wrapping = *static_cast<const Wrapping*>(field->UserData);
  std::size_t caret = text_before_caret(*field).size();
  ImGuiInputTextCallbackData whole = *field;
  whole.CursorPos = whole.BufTextLen;
  const std::string typed = text_before_caret(whole);
  if (typed == wrapping.before) return 0;
  std::string text = typed;
  take_line_ends(wrapping.before, text, caret);
  text = wrapping.wrap(text, caret);
  if (text == typed) return 0;
  replace_text(*field, std::string_view(text).substr(0, caret));
  const int place = field->BufTextLen;
  field->CursorPos = place;
  insert_text(*field, std::string_view(text).substr(caret));
  field->CursorPos = field->SelectionStart = field->SelectionEnd = place;
  return 0;
}

}  // namespace

Piece prose_field(std::string name, std::string& text, std::size_t lines) {
  constexpr float kLine = 18, kPadding = 14, kSides = 44;
  const auto paint = [name = std::move(name), &text, lines](Surface& s, const scene::Box& box) {
    const auto width_of = [&s](std::string_view line) {
      return s.list().width(line, {.size = 14});
    };
    Wrapping wrapping{[&](std::string_view whole, std::size_t& caret) {
      return rewrapped(whole, box.w - kSides, width_of, caret);
    }};
    std::size_t unused = 0;
    if (!ImGui::GetIO().WantTextInput || s.gui().edited != name) text = wrapping.wrap(text, unused);
    wrapping.before = text;
    input(s, name, box, text,
          {.mono = false,
           .lines = lines,
           .callback = follow_prose,
           .user = &wrapping,
           .flags = ImGuiInputTextFlags_CallbackAlways});
  };
  return piece::strip(kPadding + kLine * static_cast<float>(lines), paint);
}

}  // namespace ui::drawing
