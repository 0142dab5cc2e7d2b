// Opens a close-up as a front end does, and checks its sentences and its layout.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/stage.h"
#include "tests/claims/runs.h"

namespace close_up_claims {

struct Opened {
  picture::Content content;
  picture::Words words;

  const picture::NodeCloseUp& node() const;
  const picture::MessageCloseUp& message() const;
  std::string sentence() const;
  // All that is drawn on a slide, and all that a screen reader says.
  std::string all_text() const;
  // Returns a line for each overlap, small text or missing name, on one of the slides' frames.
  std::string flaws(std::size_t frame) const;
};
// Both throw std::bad_optional_access if there is no such close-up.
Opened opened(session::Session& session, const presenting::CloseUpOf& what,
              const lesson::Covers& covers = {});
Opened opened(const presenting::Stage& stage, const session::Session* session,
              const presenting::CloseUpOf& what);

// In a pattern, # stands for a number, and | parts alternatives. The claim gets the numbers.
using Numbers = const std::vector<std::uint64_t>&;
struct Claim {
  std::string patterns;
  std::function<bool(Numbers)> holds;
};
// A single pattern that ends with … stands for all texts that begin so.
// Fails the test if the text has no claim, or a false one.
void expect_claim(const std::vector<Claim>& claims, const std::string& text);

// An untidy run, one with slow state machines, or one with commands of every kind.
claims::Run varied_run(std::uint64_t seed);

// Returns 0 if the node's log has no such entry.
std::uint64_t term_of(const sim::NodeView& node, std::uint64_t index);

}  // namespace close_up_claims
