#include "app/simulation/checks/violation.h"

#include <algorithm>
#include <utility>

#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/teller/narrate.h"

namespace check {

FactNote note_of(const sim::Fact& fact) {
  return {fact.id, fact.node, fact.at, words::narrate(fact).what};
}

Violation violation_at(Property property, const sim::Fact& now, words::Phrase text,
                       FactNote earlier, std::vector<sim::NodeId> nodes) {
  return {property,           now.event,    now.at,          std::move(text),
          std::move(earlier), note_of(now), std::move(nodes)};
}

words::Phrase text_with_earlier_faults(const Violation& violation) {
  if (violation.before.empty()) return violation.text;
  std::string faults;
  for (const std::string& line : violation.before) faults += (faults.empty() ? "" : ", ") + line;
  return words::phrase("{1}; earlier, and perhaps unrelated: {2}", violation.text, faults);
}

void Findings::add(Property property, const sim::Fact& now, words::Phrase text, FactNote earlier,
                   std::vector<sim::NodeId> nodes) {
  add(violation_at(property, now, std::move(text), std::move(earlier), std::move(nodes)));
}

void Findings::add(Violation violation) {
  const auto which = static_cast<std::uint8_t>(violation.property);
  if (++counts_[which] > kMaxPerProperty) return;
  std::sort(violation.nodes.begin(), violation.nodes.end());
  violation.nodes.erase(std::unique(violation.nodes.begin(), violation.nodes.end()),
                        violation.nodes.end());
  violation.expected = violation.ordered || expected_[which];
  // A wrong answer may be found long after it was given, and so after further faults.
  if (violation.property != Property::kLinearizability) violation.before = faults_;
  auto place = list_.end();
  const auto later = [&violation](const Violation& known) {
    return known.event != violation.event ? known.event > violation.event
                                          : known.property > violation.property;
  };
  while (place != list_.begin() && later(*std::prev(place))) --place;
  list_.insert(place, std::move(violation));
}

void Findings::expect(std::optional<Property> property) {
  for (std::uint8_t i = 0; i < kProperties; ++i) {
    if (!property || static_cast<Property>(i) == *property) expected_[i] = true;
  }
  for (Violation& violation : list_) {
    violation.expected =
        violation.ordered || expected_[static_cast<std::uint8_t>(violation.property)];
  }
}

void Findings::expect_nothing() {
  for (bool& expected : expected_) expected = false;
  for (Violation& violation : list_) violation.expected = violation.ordered;
}

void Findings::note_fault(std::string line) {
  if (std::find(faults_.begin(), faults_.end(), line) == faults_.end()) {
    faults_.push_back(std::move(line));
  }
}

}  // namespace check
