// An exercise about drawn logs, with one right option.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "app/checking/drawn/occurrence.h"

namespace exercises {

enum class Kind : std::uint8_t { kOccur, kElect, kEntry, kNode };
// As on the command line, in the order of Kind.
inline constexpr std::array<std::string_view, 4> kKindNames = {"occur", "elect", "entry", "node"};
inline std::string_view kind_name(Kind kind) { return kKindNames[static_cast<std::size_t>(kind)]; }

struct Option {
  words::Phrase text;
  words::Phrase feedback{};  // what is wrong with it, in general; empty for the right one
  drawn::Places nodes{};     // kElect: those that it names
};

// What a node makes of a message.
struct Reply {
  bool accepts = false;
  drawn::Log log;
  bool operator==(const Reply&) const = default;
};

struct Problem {
  Kind kind = Kind::kOccur;
  drawn::Drawing drawing{};  // kNode: only the node that gets the message
  words::Phrase question{};
  std::vector<Option> options{};
  std::size_t right = 0;
  words::Phrase why{};
  std::optional<drawn::Entry> entry{};     // kEntry: the one that is asked about
  std::optional<std::size_t> candidate{};  // kElect: the node, if it asks about only one
  std::vector<drawn::Cell> wrong{};        // kOccur: the cells that break a rule
  std::optional<Reply> reply{};            // kNode: that of the real core
  bool own = false;                        // a teacher drew the logs, and all problems share them
};

// Returns "A" for the first option.
inline std::string letter(std::size_t option) { return {static_cast<char>('A' + option)}; }

}  // namespace exercises
