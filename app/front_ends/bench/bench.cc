#include "app/front_ends/bench/bench.h"
#include "app/support/characters/json_writer.h"

#include <array>
#include <cmath>
#include <cstdio>

#include "app/support/os/system.h"

namespace bench {
namespace {

// The groups are ordered from the lowest layer to the highest.
constexpr std::array kGroups = {
    Group{"core", "the consensus core alone, in memory", run_core},
    Group{"kv", "key-value servers with their databases, without a network", run_kv},
    Group{"storage", "one node's database on the simulated disk", run_storage},
    Group{"sim", "five nodes in the simulation, with and without checkers", run_sim},
    Group{"own", "calls of a program that is a node's core", run_own},
    Group{"answers", "checking what 10,000 requests heard", run_answers},
    Group{"seek", "going back in a run of a million ticks", run_seek},
    Group{"needs", "finding the commands that a violation needs", run_needs},
    Group{"ui", "frames of the window", nullptr},
};

}  // namespace

std::span<const Group> groups() { return kGroups; }

std::string figure(std::string_view name, std::string_view metric, double value,
                   std::string_view peer) {
  std::array<char, 32> digits{};
  (void)std::snprintf(digits.data(), digits.size(), "%.15g", value);
  const json::Value number = std::isfinite(value) ? json::raw(digits.data()) : nullptr;
  return json::Object{{"peer", peer}, {"case", name}, {"metric", metric}, {"value", number}}.text();
}

Stopwatch::Stopwatch(const char* peer)
    : peer_(peer), cpu_(os::cpu_nanoseconds()), wall_(std::chrono::steady_clock::now()) {}

double Stopwatch::emit(const Emit& emit, std::string_view name, std::uint64_t units) const {
  const double count = static_cast<double>(units);
  const double cpu = this->cpu() / count;
  const double wall = this->wall() / count;
  emit(figure(name, "cpu_ns", cpu, peer_));
  emit(figure(name, "ns", wall, peer_));
  return cpu;
}

double Stopwatch::cpu() const { return static_cast<double>(os::cpu_nanoseconds() - cpu_); }

double Stopwatch::wall() const {
  const auto passed = std::chrono::steady_clock::now() - wall_;
  return std::chrono::duration<double, std::nano>(passed).count();
}

}  // namespace bench
