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
  std::string refusal{};  // why the typed text is not taken; all counts are 0 then
};

inline std::string answer_letter(std::size_t answer) { return {static_cast<char>('A' + answer)}; }

// Parses one count per answer, in order. A letter before a count says which answer it is for.
Hands count_hands(std::string_view typed, std::size_t answers);

}  // namespace ui
