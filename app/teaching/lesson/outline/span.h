// A part of a run.
#pragma once

#include "app/simulation/session/recording.h"

namespace story {

using session::is_before;

struct Span {
  sim::Position from, to;
  bool operator==(const Span&) const = default;
  // True if the event that ends at `at` belongs to the span.
  bool has(const sim::Position& at) const { return is_before(from, at) && !is_before(to, at); }
  bool surrounds(const sim::Position& at) const { return is_before(from, at) && is_before(at, to); }
};

}  // namespace story
