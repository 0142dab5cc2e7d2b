// What every Raft core has to do, seen from outside: a scenario of a few ticks for each rule, in
// the order in which one builds a core. They lie in scenarios/, a file each, and are a part of the
// program.
//
// The first line of a file has the part of TinyKV's lab that asks for the behaviour, and what it
// is. The comment behind an `until`, `never` or `expect` tells a person what is wrong if that
// fails.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace core_check {

struct Behaviour {
  std::string name;   // "one-vote"; recordings of it are named so
  std::string part;   // "2AA"
  std::string title;  // "a node votes once in a term"
  std::string_view scenario;
};
std::vector<Behaviour> all();

// The comment of a line of the scenario, counted from 1; empty: it has none.
std::string_view comment(const Behaviour& behaviour, std::uint64_t line);

// As they lie in the folder: "04-one-vote" and the text.
struct File {
  std::string_view name;
  std::string_view text;
};
std::span<const File> files();

}  // namespace core_check
