// The lecturer counts raised hands and types the numbers: "3 22 16" or "A 3, B 22".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ui {

struct Hands {
  // Returns the fraction of all hands that chose this answer, from 0 to 1.
  float share(std::size_t answer) const {
    return all == 0 ? 0 : static_cast<float>(of[answer]) / static_cast<float>(all);
  }

  std::vector<std::uint64_t> of;  // the count for each answer
  std::uint64_t all = 0;
};

inline std::string answer_letter(std::size_t answer) { return {static_cast<char>('A' + answer)}; }

// Parses one count per answer, in order. A letter before a count says which answer it is for.
inline Hands count_hands(std::string_view typed, std::size_t answers) {
  constexpr std::uint64_t kMost = 100000;
  Hands out{std::vector<std::uint64_t>(answers), 0};
  std::size_t at = 0;
  for (std::size_t i = 0; i < typed.size();) {
    const char c = typed[i];
    const char upper = c >= 'a' && c <= 'z' ? static_cast<char>(c - 32) : c;
    if (upper >= 'A' && upper <= 'Z') at = static_cast<std::size_t>(upper - 'A');
    if (c < '0' || c > '9') {
      ++i;
      continue;
    }
    std::uint64_t value = 0;
    for (; i < typed.size() && typed[i] >= '0' && typed[i] <= '9'; ++i)
      value = value < kMost ? 10 * value + static_cast<std::uint64_t>(typed[i] - '0') : kMost;
    if (at < answers) out.of[at] = value;
    ++at;
  }
  for (const std::uint64_t count : out.of) out.all += count;
  return out;
}

}  // namespace ui
