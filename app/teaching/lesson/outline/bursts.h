// Groups the headlines of a run, so that each group makes one point and can be a step of a draft.
#pragma once

#include <span>
#include <vector>

#include "app/teaching/lesson/outline/chronicle.h"

namespace story {

// All lists are in the order of the run.
struct Happenings {
  std::span<const Headline> headlines;
  std::span<const Effect> effects;
  std::span<const sim::Position> beats;  // an event of each tick
  const sim::Requests& requests;         // at the end of the run
};

std::vector<Burst> bursts_of(const Happenings& run);

}  // namespace story
