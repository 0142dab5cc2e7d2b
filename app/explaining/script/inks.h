// Divides a line of a scenario into the parts that an editor colours.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace script {

enum class Ink : std::uint8_t { kPlain, kCommand, kQuoted, kComment };

struct InkSpan {
  std::size_t begin = 0, end = 0;  // in bytes
  Ink ink = Ink::kPlain;
  bool operator==(const InkSpan&) const = default;
};

// The spans cover the whole line, in order. The line may have errors.
std::vector<InkSpan> inks_of(std::string_view line);

}  // namespace script
