// The claims of the sentences that explain a failed scenario. The answers of `why` that they quote
// have their claims in ../why.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "app/simulation/session/run_scenario.h"
#include "tests/claims/book.h"

namespace claims {

// Leaves the line empty.
std::string without_that_line(const std::string& text, std::uint64_t line);

// A scenario as `raftarium run` plays it.
class FailedRun : private session::Listener {
  std::map<Event, std::size_t> lines_;  // by the number of events before the line

 public:
  explicit FailedRun(std::string scenario);

  std::size_t line_of(Event event) const;
  const sim::ClusterView& view_at(Event event);

  std::string text;
  session::RunOutcome outcome;
  Record record;

 private:
  void on_fact(const sim::Fact&) override {}
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override {
    lines_[at.events] = statement.place.line;
  }
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}
};

struct FailureScene {
  FailedRun* run = nullptr;
  Event now = 0;
  std::string part{};  // the part as the line wants it, with its `not`

  bool holds(const std::string& predicate) const;
};

Book<FailureScene> failure_book();

}  // namespace claims
