// The plan of a fuzzing run: the cluster's setup, its clients' workload, and the kinds of fault.
// The plan is a pure function of the seed and the profile. The run itself consists only of commands
// of the scenario language.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/config.h"
#include "raft/mistakes.h"
#include "raft/rng.h"

namespace fuzz {

// Selects the kinds of fault. With kAll, each seed picks some faults from the earlier profiles.
enum class Profile : std::uint8_t {
  kCalm,
  kNetwork,
  kDisk,
  kClocks,
  kMembership,
  kReads,
  kAll,
  kApply,  // the faults of kAll, while applying takes time
  kSwarm,  // it has no plan: see swarm.h
};
inline constexpr std::uint64_t kProfiles = 9;
// `--profile each` takes only these first ones in turn, so that a seed keeps its run.
inline constexpr std::uint64_t kProfilesInTurn = 7;
// Returns the name on the command line, such as "network".
std::string_view profile_name(Profile profile);
std::optional<Profile> profile_of(std::string_view name);

inline constexpr std::uint64_t kDefaultTicks = 2000;
inline constexpr std::uint64_t kDefaultTicksOfProgram = 500;  // a program is far slower
inline constexpr std::uint64_t kDefaultTicksOfSwarm = 300;    // many short runs find more

// Everything that decides a run.
struct RunSpec {
  std::uint64_t seed = 1;
  std::uint64_t ticks = kDefaultTicks;  // how long faults occur before they are all repaired
  Profile profile = Profile::kAll;
  std::optional<raft::Mistake> mistake;  // a deliberate bug in the core, switched on at tick 0
  std::string core{};  // the command of the user's program; empty: the built-in core
  std::uint64_t rules = sim::kModelVersion;
  std::optional<raft::Dialect> dialect{};  // nullopt: etcd, but the swarm draws one
};
// Returns the length of a run if the user gives none.
std::uint64_t usual_ticks(const RunSpec& spec);

class Nemesis;
// A kind of fault, given as the function that injects it.
using Trouble = void (Nemesis::*)();

struct Plan {
  sim::ClusterConfig config;
  std::string network;  // the name of a network preset
  sim::Workload workload;
  // Each kind of fault with its weight. If this is empty, the run has no faults.
  std::vector<std::pair<Trouble, std::uint64_t>> troubles;
  sim::DelayRange pause;    // the time between two faults
  sim::DelayRange lasting;  // the duration of a fault
  // A minority of the nodes, whose disks may lose stored data. The other disks never do.
  std::vector<sim::NodeId> fragile;
};

Plan make_plan(const RunSpec& spec);  // REQUIRES: the profile is not kSwarm

template <class T>
T pick(raft::Rng& rng, std::initializer_list<T> of) {
  return of.begin()[rng.below(of.size())];
}

// The fuzzer's random streams, which are separate from those of the cluster.
enum class Stream : std::uint32_t {
  kPlan = 0xF0220001,
  kTroubles = 0xF0220002,
  kDialect = 0xF0220003
};

}  // namespace fuzz
