// The behaviours that every Raft core must show. Each is a short scenario for one rule, and they
// are listed in the order in which you would build a core. Each has a file in scenarios/, which is
// compiled into the program.
//
// The first line of a file names the part of the lab that asks for the behaviour, and gives a
// title. The second line may name earlier behaviours, as in "# Builds on: write one-vote". The
// comment after an `until`, `never` or `expect` is the message that the user sees if that line
// fails. If the line only sets up the situation, or confirms it, its comment begins with
// "not checked: ". If no correct core fails such a line, a behaviour that this one builds on must
// test the same thing.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace core_check {

struct Behaviour {
  std::string name;   // a short name such as "one-vote"; its recording has this name too
  std::string part;   // the part of the lab, such as "2AA"
  std::string title;  // states the rule, such as "a node votes once in a term"
  // The names of earlier behaviours that the scenario needs, directly or through others.
  std::vector<std::string> builds_on;
  std::string_view scenario;
};

// TinyKV's lab asks for more than those of MIT's 6.5840: an empty entry in each new term, transfers
// of leadership, and timeouts of a given length. The files for 6.5840 begin with "lab-".
enum class Course : std::uint8_t { kTinyKv, kMit };
std::vector<Behaviour> all(Course course = Course::kTinyKv);

// Returns the comment on a line of the scenario, or an empty text. Lines count from 1.
std::string_view comment(const Behaviour& behaviour, std::uint64_t line);

// A file in scenarios/. Its name looks like "04-one-vote".
struct File {
  std::string_view name;
  std::string_view text;
};
std::span<const File> files();

}  // namespace core_check
