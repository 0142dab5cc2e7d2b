// Asks how many items of a whole container fit. The browser's compiler lacks the standard's ranges.
#pragma once

#include <cstddef>
#include <functional>

namespace drawn {

// `fits` is a function, or a member of the items.
template <class Items, class Fits>
std::size_t count_in(const Items& items, const Fits& fits) {
  std::size_t count = 0;
  for (const auto& item : items) count += std::invoke(fits, item) ? 1U : 0U;
  return count;
}

template <class Items, class Fits>
bool any_in(const Items& items, const Fits& fits) {
  return count_in(items, fits) > 0;
}

template <class Items, class Fits>
bool all_in(const Items& items, const Fits& fits) {
  return count_in(items, fits) == items.size();
}

}  // namespace drawn
