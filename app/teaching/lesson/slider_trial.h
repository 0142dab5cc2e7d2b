// What a slider's runs do at one of its values: its text with the value in its place, read.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/simulation/cluster/config.h"
#include "app/simulation/scenario/statement.h"
#include "app/teaching/lesson/slider.h"

namespace lesson {

// What is asked of a run when it is over.
struct LastUntil {};  // how long it took
struct Answers {};    // how many requests were answered with ok
struct NodeNumber {
  scenario::Number number = scenario::Number::kTerm;
  sim::NodeId node;
};
using Question = std::variant<scenario::Predicate, LastUntil, Answers, NodeNumber>;

struct Trial {
  sim::ClusterConfig config;
  std::vector<scenario::Statement> statements;
  std::vector<Question> questions;  // by measure
};

// Appends what is wrong to `complaints`.
Trial read_trial(const Slider& slider, std::size_t value, std::vector<Complaint>& complaints);

// A name between braces, `{delay}`; nodes, as in `{n1 n2}`, are none.
struct Slot {
  std::size_t begin = std::string::npos;  // of its brace; npos: there is none
  std::string_view name;
  std::size_t end() const { return begin + name.size() + 2; }
};
Slot next_slot(std::string_view text, std::size_t from);

// Where a character of a line stands, counted from 1, by its place in bytes.
std::size_t column_of(std::string_view line, std::size_t byte);

}  // namespace lesson
