// The benchmarks of `raftarium bench`. Each prints JSON lines:
//   {"peer":"raftarium","case":…,"metric":…,"value":…}
// `cpu_ns` is the CPU time per unit, which is the figure to compare on a shared machine. `ns` is
// wall time. docs/performance.md says what each case includes.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "raft/result.h"

namespace bench {

using Emit = std::function<void(const std::string& line)>;

struct Group {
  std::string_view name;  // for example "sim"
  std::string_view what;
  Status (*run)(const Emit& emit);  // null for "ui", which the window runs itself
};
std::span<const Group> groups();

// The value of the field "peer" in the output, unless a group compares several variants.
inline constexpr const char* kPeer = "raftarium";

// Returns one measurement as a JSON line.
std::string figure(std::string_view name, std::string_view metric, double value,
                   std::string_view peer = kPeer);

// Measures CPU time and wall time from its construction.
class Stopwatch {
 public:
  explicit Stopwatch(const char* peer = kPeer);
  // Emits both times, divided by the `units` of work done so far. Returns cpu_ns.
  double emit(const Emit& emit, std::string_view name, std::uint64_t units) const;
  // These return the nanoseconds since construction.
  double cpu() const;
  double wall() const;

 private:
  const char* peer_;
  std::uint64_t cpu_;  // nanoseconds
  std::chrono::steady_clock::time_point wall_;
};

Status run_answers(const Emit& emit);
Status run_core(const Emit& emit);
Status run_kv(const Emit& emit);
Status run_own(const Emit& emit);
Status run_seek(const Emit& emit);
Status run_sim(const Emit& emit);
Status run_storage(const Emit& emit);
Status run_stored_cores(const Emit& emit);  // a part of run_storage()

}  // namespace bench
