// The behaviours that every Raft core must show. Each is a short scenario for one rule, and they
// are listed in the order in which you would build a core. Each has a file in scenarios/, which is
// compiled into the program.
//
// The first line of a file names the part of TinyKV's lab that asks for the behaviour, and gives a
// title. The comment after an `until`, `never` or `expect` is the message that the user sees if
// that line fails.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace core_check {

struct Behaviour {
  std::string name;   // a short name such as "one-vote"; its recording has this name too
  std::string part;   // the part of TinyKV's lab, such as "2AA"
  std::string title;  // states the rule, such as "a node votes once in a term"
  std::string_view scenario;
};
std::vector<Behaviour> all();

// Returns the comment on a line of the scenario, or an empty text. Lines count from 1.
std::string_view comment(const Behaviour& behaviour, std::uint64_t line);

// A file in scenarios/. Its name looks like "04-one-vote".
struct File {
  std::string_view name;
  std::string_view text;
};
std::span<const File> files();

}  // namespace core_check
