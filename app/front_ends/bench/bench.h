// The benchmarks of `raftarium bench`. Each prints JSON lines, in which `peer` names the program
// measured: {"peer":"raftarium","case":…,"metric":…,"value":…}. The metric `cpu_ns` is CPU time per
// unit of work, and `ns` is wall time. On a shared machine, compare `cpu_ns`. docs/performance.md
// says what each case includes.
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
Status run_needs(const Emit& emit);
Status run_own(const Emit& emit);
Status run_seek(const Emit& emit);
Status run_sim(const Emit& emit);
Status run_storage(const Emit& emit);
Status run_stored_cores(const Emit& emit);  // run_storage() calls this

}  // namespace bench
