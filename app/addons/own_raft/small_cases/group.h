// The groups of small cases, each of which is one line of `core check`, and the class that tries
// one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/addons/own_raft/small_cases/cluster.h"
#include "raft/result.h"

namespace small_cases {

enum class Depth : std::uint8_t { kDefault, kThorough };

// Leads the nodes through some small cases. It begins with fresh processes, or after level().
struct Story {
  std::function<void(Cluster&)> play{};
  bool fresh = false;      // it needs empty logs, and so pays for new processes
  std::size_t nodes = 0;   // 0: as many as the group has. Another number needs new processes, too
  bool equal_logs = true;  // false spares level(), which a core without replication cannot finish
};

struct Group {
  std::string_view name{};  // such as "small-votes"
  words::Phrase title{};
  std::string_view part{};                    // in TinyKV's lab
  std::string_view lab_part{};                // in the labs of 6.5840
  std::vector<std::string_view> builds_on{};  // behaviours that both courses have
  std::size_t nodes = 3;
  std::vector<Story> (*stories)(Depth depth) = nullptr;  // the smallest comes first
  bool (*counts)(const Case& one) =
      nullptr;            // whether the group is about this case; null: any step
  Judge judge = nullptr;  // rules besides those of judge.h
};

// In the order in which you would build a core.
std::vector<Group> groups();

struct NotChecked {
  words::Phrase why{};
  std::size_t stories = 0;
};

struct Tally {
  // Cases count once if they differ only in the terms and entries of earlier stories.
  std::size_t tried = 0;
  std::size_t stories = 0;
  std::size_t finished = 0;  // the stories that were played to their end
  std::vector<NotChecked> not_checked{};
  std::optional<Failure> failure{};
  bool unconfirmed = false;  // a rule was broken, but not again in new processes

  // If there is no failure either, the group was not checked.
  bool holds() const {
    return !failure && !unconfirmed && tried > 0 && 4 * finished >= 3 * stories;
  }
};

class Trial {
 public:
  // Starts no process yet. If `patience` returns false, the trial ends and its tally is
  // meaningless. Errors: those of own::split_command().
  static Result<std::unique_ptr<Trial>> of(const Group& group, Depth depth,
                                           const std::string& command, own::Patience patience);
  Trial() = default;
  Trial(const Trial&) = delete;
  Trial& operator=(const Trial&) = delete;
  virtual ~Trial() = default;

  // Plays one story, and confirms its failure in fresh processes. Returns false when it is done.
  virtual bool go_on() = 0;
  virtual const Tally& tally() const = 0;
};

}  // namespace small_cases
