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
  // Stops and joins the other threads, even if this thread runs out of memory.
  struct Others {
    ~Others() {
      next = count;
      for (std::thread& other : threads) other.join();
    }
    std::atomic<std::size_t>& next;
    std::size_t count = 0;
    std::vector<std::thread> threads{};
  } others{next, count};
  for (std::size_t thread = 1; thread < std::min(threads, count); ++thread) {
    others.threads.emplace_back(take, thread);
  }
  take(0);
}

}  // namespace explore
