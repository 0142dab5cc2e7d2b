// A parsed line of a scenario. It is either a command for the cluster, which is recorded, or a
// statement that sets up the run, moves time, checks a condition or adds a note.
#pragma once

#include <cstdint>
#include <string>
#include <variant>

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/boot.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/scenario/predicate.h"

namespace scenario {

struct Place {
  std::string file;  // "console" for typed lines
  std::uint64_t line = 1;
  std::uint64_t column = 1;  // in characters, from 1
  bool operator==(const Place&) const = default;
  std::string text() const;  // FILE:LINE:COL
};

// clang-format off
struct Tick               { sim::Duration by{1000}; };
struct Step               { std::uint64_t items = 1; };
struct Never              { Predicate predicate; sim::Duration lasting; };
struct Until              { Predicate predicate; sim::Duration within{500000}; };
struct Expect             { Predicate predicate; };
struct ExpectNoViolations {};
struct ExpectLinearizable {};
// Expects that the property is violated. With `first`, that must be the run's earliest violation.
struct ExpectViolation    { check::Property property = check::Property::kElectionSafety; bool first = false; };
struct Bookmark           { std::string text; };
struct Say                { std::string text; };
// Header lines. They set a script's configuration, and the console refuses them.
struct Seed               { std::uint64_t seed = 1; };
struct Nodes              { std::uint64_t nodes = 5; };
struct Rules              { std::uint64_t rules = sim::kModelVersion; };
struct Dialect            { raft::Dialect dialect = raft::Dialect::kEtcd; };
struct DiskImages         { std::string folder; };  // relative to the scenario's folder
// clang-format on

using AnyStatement = std::variant<sim::Command, Tick, Step, Never, Until, Expect,
                                  ExpectNoViolations, ExpectLinearizable, ExpectViolation, Bookmark,
                                  Say, Seed, Nodes, Rules, Dialect, DiskImages, sim::Boot>;

struct Statement {
  // A struct instead of an alias, to save compile time (see sim::Command).
  struct What : AnyStatement {
    using AnyStatement::AnyStatement;
    What();
    What(const What&);
    What(What&&) noexcept;
    What& operator=(const What&);
    What& operator=(What&&) noexcept;
    ~What();
  };

  What what;
  Place place;
  // A line such as `crash leader`, whose meaning depends on the cluster. If it is not empty, `what`
  // is only an example of its kind, and resolve() in parser.h gives the statements that run.
  std::string unresolved{};
};

template <class... Kinds>
bool is_statement_of(const Statement& statement) {
  return (std::holds_alternative<Kinds>(statement.what) || ...);
}

// True for `tick`, `step`, `until` and `never`.
bool moves_time(const Statement& statement);
// True for every form of `expect`.
bool is_expectation(const Statement& statement);
// Returns null if the statement is no command, or if its command is only an example.
const sim::Command* known_command(const Statement& statement);

}  // namespace scenario
