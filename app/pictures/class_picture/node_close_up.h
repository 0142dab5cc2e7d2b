// The inside of one node: its memory, its disk and its state machine, with the paper's names.
// An optional without a value is hidden or not known, and is drawn as "?".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

struct Stage;

struct TermAndVote {
  std::optional<std::uint64_t> term{};
  std::optional<NodeId> vote{};
  bool operator==(const TermAndVote&) const = default;
};

struct FollowerIndexes {
  NodeId node{};
  std::optional<std::uint64_t> next{}, match{};
  bool operator==(const FollowerIndexes&) const = default;
};

struct NodeMemory {
  bool lost = false;  // the values are those before the crash
  std::string remark{};
  std::string role{};            // such as "follower of n2"; empty: the lost values are not known
  std::string timer{}, votes{};  // such as "1 of 11"; empty: not shown
  std::optional<std::uint64_t> commit{};
  std::vector<FollowerIndexes> followers{};
  // These two have only what the disk lacks, or is not known to have.
  std::optional<TermAndVote> term_and_vote{};
  Log log{};
  bool operator==(const NodeMemory&) const = default;
};

struct NodeDisk {
  std::string remark{};
  bool faulty = false;
  TermAndVote term_and_vote{};
  std::optional<std::uint64_t> commit{};  // an earlier commitIndex; without a value, not drawn
  std::optional<Log> log{};
  bool operator==(const NodeDisk&) const = default;
};

struct StoreLine {
  std::string text{};  // such as "x=1", or "+3"
  bool is_value = true;
  bool outdated = false;  // the waiting entry writes this key
  bool unsynced = false;
  bool operator==(const StoreLine&) const = default;
};

// An entry that has changed nothing, because it repeats its client's last request.
struct SkippedRepeat {
  std::uint64_t index = 0;  // 0: none
  std::uint64_t first = 0;  // the entry that it repeats; 0: that is not known
  bool operator==(const SkippedRepeat&) const = default;

  std::string verdict() const;  // "entry 5 repeats entry 3"
};

struct StateMachine {
  std::optional<std::uint64_t> applied{};
  std::vector<StoreLine> store{};  // at most six, in columns of two
  std::uint64_t waiting = 0;       // the first entry that is committed, but not applied
  bool said_to_be_on_disk = false;
  SkippedRepeat skipped{};
  bool is_in_memory = false;  // as in the paper
  bool operator==(const StateMachine&) const = default;
};

struct NodeCloseUp {
  NodeId node{};
  NodeMemory memory{};
  NodeDisk disk{};
  StateMachine machine{};
  bool operator==(const NodeCloseUp&) const = default;

  // True if the disk is known to have another term or vote than the memory.
  bool has_unfinished_vote() const {
    return memory.term_and_vote && (disk.term_and_vote.term || disk.term_and_vote.vote);
  }
};

// "entry 7" or "entries 5–7"
std::string entries_name(std::uint64_t first, std::uint64_t last);
std::string name_in(const Content& content, NodeId node);
std::string vote_name(const TermAndVote& both, const Content& content);

float least_height(const NodeCloseUp& inside, bool narrow);
void draw_on(const Stage& stage, const NodeCloseUp& inside);
std::vector<std::string> described(const NodeCloseUp& inside, const Content& content);

}  // namespace picture
