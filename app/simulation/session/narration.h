// Describes a run line by line, for the terminal: its turning points, its refusals and its
// requests.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/decisions/follow.h"
#include "app/simulation/session/session.h"

namespace session {

class Narrator : public Listener {
 public:
  // `out` gets one line at a time, without line end, printable on any terminal.
  explicit Narrator(std::function<void(std::string_view line)> out) : out_(std::move(out)) {}
  Narrator(const Narrator&) = delete;
  Narrator& operator=(const Narrator&) = delete;

  void on_decisions(const decisions::Segment& of_event) override;
  void on_fact(const sim::Fact& fact) override;
  void on_request(const sim::Fact& fact, const sim::RequestView& request) override;
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override;
  void on_violation(const check::Violation& violation) override;
  void on_done(const scenario::Statement& statement, const sim::Position& at, bool done) override;
  // Prints the lines that still wait. Each statement but `tick` and `step` does that, too.
  void flush();

 private:
  // The lines from a refusal on wait a little, because equal refusals may join it.
  struct Waiting {
    decisions::Merged merged;
    words::Phrase alone;  // its words unless others join it
  };
  void add(const decisions::Decision& decision);
  void print_oldest();
  void line(sim::Instant at, std::string_view mark, std::string_view text);

  std::function<void(std::string_view line)> out_;
  std::vector<sim::Fact> facts_;                        // of the current event
  std::map<std::uint64_t, sim::RequestView> requests_;  // by the fact that begins or ends one
  std::deque<Waiting> waiting_;
};

}  // namespace session
