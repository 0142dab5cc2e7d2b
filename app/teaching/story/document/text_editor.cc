#include "app/teaching/story/document/text_editor.h"

#include <algorithm>
#include <utility>

namespace story {
namespace {

template <class Sequence>
auto at_place(Sequence& sequence, std::size_t place) {
  return sequence.begin() + static_cast<std::ptrdiff_t>(place);
}

// Returns the styles that both have.
LetterStyle shared_style(const LetterStyle& a, const LetterStyle& b) {
  return {a.strong && b.strong, a.emphasis && b.emphasis, a.code && b.code,
          a.link == b.link ? a.link : ""};
}

}  // namespace

TextEditor::TextEditor(StyledText text, std::size_t most_bytes)
    : now_{std::move(text)}, most_bytes_(most_bytes) {
  if (now_.text.empty()) now_.text.emplace_back();
  move_to(end());
}

StyledText TextEditor::selected() const {
  const auto [from, to] = selection();
  StyledText part(at_place(text(), from.paragraph), at_place(text(), to.paragraph + 1));
  part.back().letters.resize(to.letter);
  Letters& first = part.front().letters;
  first.erase(first.begin(), at_place(first, from.letter));
  return part;
}

std::vector<Letter*> TextEditor::selected_letters() {
  const auto [from, to] = selection();
  std::vector<Letter*> found;
  for (std::size_t paragraph = from.paragraph; paragraph <= to.paragraph; ++paragraph) {
    Letters& all = now_.text[paragraph].letters;
    const std::size_t last = paragraph == to.paragraph ? to.letter : all.size();
    for (std::size_t i = paragraph == from.paragraph ? from.letter : 0; i < last; ++i)
      found.push_back(&all[i]);
  }
  return found;
}

void TextEditor::set_caret(TextPlace place, bool select) {
  now_.caret = place;
  if (!select) now_.anchor = place;
  chosen_.reset();
}

LetterStyle TextEditor::next_style() const {
  if (chosen_) return *chosen_;
  std::optional<LetterStyle> shared;
  for (const StyledParagraph& paragraph : selected()) {
    for (const Letter& letter : paragraph.letters) {
      if (!is_blank_sign(letter.sign))
        shared = shared_style(shared.value_or(letter.style), letter.style);
    }
  }
  if (shared) return *shared;
  const auto [paragraph, letter] = selection().first;
  const Letters& all = text()[paragraph].letters;
  if (letter == 0) return {};
  // Code and links grow only from inside.
  const LetterStyle& before = all[letter - 1].style;
  LetterStyle style = shared_style(before, letter < all.size() ? all[letter].style : LetterStyle{});
  style.strong = before.strong;
  style.emphasis = before.emphasis;
  return style;
}

void TextEditor::changed(State before, Stroke stroke, std::string_view typed) {
  if (now_.text == before.text) return;
  const std::size_t bytes = most_bytes_ == 0 ? 0 : plain_of(text()).size();
  if (bytes > most_bytes_ && bytes > plain_of(before.text).size()) {
    now_ = std::move(before);
    return;
  }
  std::size_t kept = 0;
  for (const StyledParagraph& paragraph : before.text) kept += paragraph.letters.size();
  history_.add(std::move(before), joins_undo_step(stroke, typed), kept * sizeof(Letter));
  ++revision_;
}

void TextEditor::erase_selection() {
  const auto [from, to] = selection();
  StyledText& all = now_.text;
  Letters joined(all[from.paragraph].letters.begin(),
                 at_place(all[from.paragraph].letters, from.letter));
  const Letters& last = all[to.paragraph].letters;
  // If only the last paragraph has letters left, it is the one that stays.
  const bool last_stays = from.letter == 0 && to.letter < last.size();
  joined.insert(joined.end(), at_place(last, to.letter), last.end());
  const std::size_t skipped = last_stays ? 0 : 1;
  all.erase(at_place(all, from.paragraph + skipped), at_place(all, to.paragraph + skipped));
  all[from.paragraph].letters = std::move(joined);
  now_.caret = now_.anchor = from;
}

void TextEditor::insert(const Letters& more) {
  letters().insert(at_place(letters(), now_.caret.letter), more.begin(), more.end());
  now_.anchor.letter = now_.caret.letter += more.size();
}

void TextEditor::break_paragraph() {
  if (most_bytes_ != 0) return insert({{' '}});
  const auto [paragraph, letter] = now_.caret;
  StyledParagraph& upper = now_.text[paragraph];
  StyledParagraph lower = upper;
  (letter == 0 && !upper.letters.empty() ? upper : lower).origin.reset();
  upper.letters.resize(letter);
  lower.letters.erase(lower.letters.begin(), at_place(lower.letters, letter));
  now_.text.insert(at_place(now_.text, paragraph + 1), std::move(lower));
  now_.caret = now_.anchor = {paragraph + 1, 0};
}

void TextEditor::type(std::string_view typed) {
  // Enter in an empty item ends the list.
  const ListKind list = text()[now_.caret.paragraph].list;
  if (typed == "\n" && !selects() && letters().empty() && list != ListKind::kNone)
    return toggle(list);
  State before = now_;
  const LetterStyle style = next_style();
  StyledText lines = unstyled(typed);
  erase_selection();
  for (StyledParagraph& line : lines) {
    if (&line != &lines.front()) break_paragraph();
    for (Letter& letter : line.letters) letter.style = style;
    insert(line.letters);
  }
  chosen_ = style;
  if (lines.size() > 1) chosen_.reset();
  changed(std::move(before), Stroke::kTyping, typed);
}

void TextEditor::paste(const StyledText& pasted) {
  State before = now_;
  erase_selection();
  for (const StyledParagraph& paragraph : pasted) {
    const bool first = &paragraph == &pasted.front();
    if (!first && paragraph.letters.empty() && &paragraph != &pasted.back()) continue;
    if (!first) break_paragraph();
    if (pasted.size() > 1 && letters().empty() && paragraph.list != ListKind::kNone)
      now_.text[now_.caret.paragraph].list = paragraph.list;
    insert(paragraph.letters);
  }
  chosen_.reset();
  changed(std::move(before));
}

void TextEditor::erase_to(TextPlace place, int by, Stroke stroke) {
  // Backspace at the start of an item takes its marker first.
  const ListKind list = text()[now_.caret.paragraph].list;
  if (by < 0 && !selects() && now_.caret.letter == 0 && list != ListKind::kNone)
    return toggle(list);
  State before = now_;
  now_.caret = place;
  erase_selection();
  chosen_.reset();
  changed(std::move(before), stroke);
}

bool TextEditor::has(bool LetterStyle::*style) const { return next_style().*style; }

void TextEditor::toggle(bool LetterStyle::*style) {
  LetterStyle next = next_style();
  next.*style = !(next.*style);
  chosen_.reset();
  if (!selects()) chosen_ = next;
  State before = now_;
  for (Letter* letter : selected_letters()) letter->style.*style = next.*style;
  changed(std::move(before));
}

std::string TextEditor::select_link() {
  if (selects()) return next_style().link;
  TextPlace from = now_.caret, to = from;
  const Letters& all = letters();
  std::string address = to.letter < all.size() ? all[to.letter].style.link : "";
  if (address.empty() && from.letter > 0) address = all[from.letter - 1].style.link;
  if (address.empty()) {
    select_word();
    return "";
  }
  while (from.letter > 0 && all[from.letter - 1].style.link == address) --from.letter;
  while (to.letter < all.size() && all[to.letter].style.link == address) ++to.letter;
  move_to(from);
  move_to(to, true);
  return address;
}

void TextEditor::set_link(std::string_view address) {
  const StyledText lines = tidied(unstyled(address));
  Letters words = lines.empty() ? Letters{} : lines.front().letters;
  const std::string link = plain_of(words);
  State before = now_;
  for (Letter* letter : selected_letters()) letter->style.link = link;
  for (Letter& letter : words) letter.style.link = link;
  if (!selects()) insert(words);
  chosen_.reset();
  changed(std::move(before));
}

bool TextEditor::is_in(ListKind list) const {
  const auto [from, to] = selection();
  return std::all_of(at_place(text(), from.paragraph), at_place(text(), to.paragraph + 1),
                     [list](const StyledParagraph& one) { return one.list == list; });
}

void TextEditor::toggle(ListKind list) {
  if (most_bytes_ != 0) return;
  if (is_in(list)) list = ListKind::kNone;
  State before = now_;
  const auto [from, to] = selection();
  for (std::size_t i = from.paragraph; i <= to.paragraph; ++i) now_.text[i].list = list;
  changed(std::move(before));
}

void TextEditor::undo() {
  if (history_.undo(now_)) ++revision_;
  chosen_.reset();
}

void TextEditor::redo() {
  if (history_.redo(now_)) ++revision_;
  chosen_.reset();
}

}  // namespace story
