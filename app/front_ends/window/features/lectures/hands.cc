#include "app/front_ends/window/features/lectures/hands.h"

#include <algorithm>
#include <charconv>

#include "app/support/characters/meant.h"
#include "app/support/words/tr.h"

namespace ui {

Hands count_hands(std::string_view typed, std::size_t answers) {
  constexpr std::uint64_t kMost = 100000;
  constexpr std::string_view kBetween = " ,;:=/";
  const std::vector<std::uint64_t> none(answers);
  const std::string text = characters::as_meant(typed);
  const auto after_gap = [&](std::size_t at) {
    return std::min(text.find_first_not_of(kBetween, at), text.size());
  };
  Hands out{none};
  std::size_t answer = 0;
  for (std::size_t at = after_gap(0); at < text.size(); ++answer) {
    if (text[at] >= 'a' && text[at] <= 'z') {
      answer = static_cast<std::size_t>(text[at] - 'a');
      at = after_gap(at + 1);
    }
    std::uint64_t count = 0;
    const auto [end, error] = std::from_chars(text.data() + at, text.data() + text.size(), count);
    if (error != std::errc() || count > kMost)
      return {none, 0, words::tr("Type the number of hands for each option, such as 3 22 16")};
    if (answer >= answers)
      return {none, 0, words::tr("This question has only {1} options", answers)};
    out.of[answer] = count;
    at = after_gap(static_cast<std::size_t>(end - text.data()));
  }
  for (const std::uint64_t count : out.of) out.all += count;
  return out;
}

}  // namespace ui
