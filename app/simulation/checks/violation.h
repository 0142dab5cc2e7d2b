// A violation says that a property does not hold in the simulated world. It is a value that is
// shown and recorded; it never aborts the program.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/checks/property.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/time.h"
#include "app/support/words/phrase.h"

namespace check {

// Keeps enough of a fact to show it after the fact itself is gone.
struct FactNote {
  std::uint64_t id = 0;  // 0: there is none
  sim::NodeId node;
  sim::Instant at;
  words::Phrase text;  // describes the fact, such as "n4 granted n3 its vote"
  bool operator==(const FactNote&) const = default;
};

// Returns a note with the short narration of the fact.
FactNote note_of(const sim::Fact& fact);

struct Violation {
  Property property = Property::kElectionSafety;
  std::uint64_t event = 0;  // the world event in which the property broke
  sim::Instant at;
  words::Phrase text;              // one sentence for people
  FactNote earlier, later;         // the two facts that contradict each other
  std::vector<sim::NodeId> nodes;  // the nodes involved, ascending
  bool expected = false;           // `expect violation` allows it, or `ordered` is set
  // The user asked for a fault that causes exactly this violation, so it counts as expected.
  bool ordered = false;
  // The earlier commands that break Raft's assumptions. They need not be its cause.
  std::vector<std::string> before{};
  bool is_halt = false;  // liveness: a node has halted, as opposed to a time limit that has passed
  bool operator==(const Violation&) const = default;
};

// Builds a violation that the fact `now` reveals. `earlier` is the fact that `now` contradicts.
Violation violation_at(Property property, const sim::Fact& now, words::Phrase text,
                       FactNote earlier, std::vector<sim::NodeId> nodes);

// The list of violations, sorted by event and then by property.
class Findings {
 public:
  void add(Property property, const sim::Fact& now, words::Phrase text, FactNote earlier,
           std::vector<sim::NodeId> nodes);
  void add(Violation violation);

  const std::vector<Violation>& list() const { return list_; }
  // Marks all past and future violations of the property as expected. nullopt means every property.
  void expect(std::optional<Property> property);
  void expect_nothing();
  // Adds the command of a fault that breaks Raft's assumptions. Every later violation has it in
  // `before`. A repeated command is ignored.
  void note_fault(std::string line);

 private:
  // A broken cluster violates a property again and again, so keep only the first violations.
  static constexpr std::uint64_t kMaxPerProperty = 100;

  std::vector<Violation> list_;
  std::uint64_t counts_[kProperties] = {};
  bool expected_[kProperties] = {};
  std::vector<std::string> faults_;
};

}  // namespace check
