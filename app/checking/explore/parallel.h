// Shares numbered pieces of work among threads.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <thread>
#include <vector>

namespace explore {

// Calls work(thread, i) for each i below `count`, and returns when all calls have ended.
template <class Work>
void in_parallel(std::size_t threads, std::size_t count, const Work& work) {
  std::atomic<std::size_t> next{0};
  const auto take = [&](std::size_t thread) {
    for (std::size_t i = next++; i < count; i = next++) work(thread, i);
  };
  std::vector<std::thread> others;
  for (std::size_t thread = 1; thread < std::min(threads, count); ++thread) {
    others.emplace_back(take, thread);
  }
  take(0);
  for (std::thread& other : others) other.join();
}

}  // namespace explore
