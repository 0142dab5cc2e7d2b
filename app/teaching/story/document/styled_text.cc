#include "app/teaching/story/document/styled_text.h"

#include <algorithm>

#include "app/support/characters/unicode.h"

namespace story {

Letters letters_of(const lesson::Text& text) {
  Letters letters;
  for (const lesson::Span& span : text) {
    const LetterStyle style{span.strong, span.emphasis, span.code, span.link};
    for (std::size_t at = 0; at < span.text.size();) {
      const characters::Character one = characters::character_at(span.text, at);
      letters.push_back({one.bytes == 0 ? U'\uFFFD' : one.code, style});
      at += std::max<std::size_t>(one.bytes, 1);
    }
  }
  return letters;
}

lesson::Text spans_of(const Letters& letters) {
  lesson::Text text;
  for (std::size_t i = 0; i < letters.size(); ++i) {
    const LetterStyle& style = letters[i].style;
    if (i == 0 || style != letters[i - 1].style)
      text.push_back({"", style.emphasis, style.strong, style.code, style.link});
    characters::append_utf8(text.back().text, letters[i].sign);
  }
  return text;
}

std::string plain_of(const Letters& letters) { return lesson::plain(spans_of(letters)); }

std::string plain_of(const StyledText& text) {
  std::string plain;
  for (const StyledParagraph& paragraph : text)
    plain += (&paragraph == &text.front() ? "" : "\n") + plain_of(paragraph.letters);
  return plain;
}

StyledText unstyled(std::string_view text) {
  StyledText paragraphs(1);
  for (const Letter& letter : letters_of({{.text = std::string(text)}})) {
    if (letter.sign == '\n' || letter.sign == 0x2028 || letter.sign == 0x2029) {
      paragraphs.emplace_back();
    } else if (letter.sign == '\t') {
      paragraphs.back().letters.push_back({' '});
    } else if (!characters::is_unseen(letter.sign)) {
      paragraphs.back().letters.push_back(letter);
    }
  }
  return paragraphs;
}

StyledText tidied(StyledText text) {
  const auto shows = [](const Letter& letter) { return !is_blank_sign(letter.sign); };
  for (StyledParagraph& paragraph : text) {
    Letters& letters = paragraph.letters;
    letters.erase(std::find_if(letters.rbegin(), letters.rend(), shows).base(), letters.end());
    letters.erase(letters.begin(), std::find_if(letters.begin(), letters.end(), shows));
  }
  std::erase_if(text, [](const StyledParagraph& paragraph) { return paragraph.letters.empty(); });
  return text;
}

std::vector<std::string> markers_of(const StyledText& text) {
  std::vector<std::string> markers;
  std::vector<std::optional<std::uint64_t>> numbers;  // the last one at each depth
  for (const StyledParagraph& paragraph : text) {
    numbers.resize(paragraph.list == ListKind::kNone ? 0 : paragraph.depth + 1);
    if (paragraph.list == ListKind::kNumbers) {
      const std::uint64_t number = numbers.back().value_or(paragraph.first - 1) + 1;
      numbers.back() = number;
      markers.push_back(std::to_string(number) + ".");
      continue;
    }
    if (!numbers.empty()) numbers.back().reset();
    markers.emplace_back(paragraph.list == ListKind::kBullets ? "•" : "");
  }
  return markers;
}

}  // namespace story
