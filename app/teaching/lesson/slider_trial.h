// A trial is a slider's commands and measures, parsed with one of its values filled in.
#pragma once

#include <string_view>
#include <variant>
#include <vector>

#include "app/simulation/cluster/config.h"
#include "app/simulation/scenario/statement.h"
#include "app/teaching/lesson/slider.h"

namespace lesson {

// The things that can be measured at the end of a run.
struct LastUntil {};  // how long the last `until` waited
struct Answers {};    // how many requests were answered with ok
struct NodeNumber {
  scenario::Number number = scenario::Number::kTerm;
  sim::NodeId node;
};
using Question = std::variant<scenario::Predicate, LastUntil, Answers, NodeNumber>;

struct Trial {
  sim::ClusterConfig config;
  std::vector<scenario::Statement> statements;
  std::vector<Question> questions;  // one for each measure
};

// Parses the trial for Slider::values[value], and appends its mistakes to `complaints`.
Trial read_trial(const Slider& slider, std::size_t value, std::vector<Complaint>& complaints);

// A name between braces, such as `{delay}`. A set of nodes, such as `{n1}`, is not a slot.
struct Slot {
  std::size_t begin = 0;  // offset of its opening brace
  std::string_view name;
  std::size_t end() const { return begin + name.size() + 2; }
};
std::vector<Slot> slots_in(std::string_view text);

}  // namespace lesson
