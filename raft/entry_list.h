// A list of log entries with consecutive indexes. It is cheap to copy: it keeps chunks of 128
// entries, in groups of 16 chunks, and copies of the list share them until one is changed. So
// copying a list of 100,000 entries copies 50 pointers, and the next write copies one chunk and one
// group. Smaller chunks would slow down a busy leader (docs/performance.md). The list is not
// thread-safe, since it relies on shared_ptr::use_count().
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "raft/message.h"
#include "raft/types.h"

namespace raft {

class EntryList {
 public:
  // An empty list whose first entry will have this index.
  explicit EntryList(Index first = {1}) : first_(first), end_(first) {}

  Index first_index() const { return first_; }
  Index last_index() const { return previous_index(end_); }  // first_index() - 1 if empty
  Index end_index() const { return end_; }
  std::uint64_t size() const { return end_.value - first_.value; }
  bool empty() const { return first_ == end_; }
  bool contains(Index index) const { return index >= first_ && index < end_; }

  // REQUIRES: contains(index). The reference holds until the list changes.
  const EntryPtr& at(Index index) const {
    return (*(*groups_[group_of(index)])[place_of(index)])[index.value % kChunkEntries];
  }
  // Entries in [first, end). REQUIRES: first_index() <= first <= end <= end_index().
  std::vector<EntryPtr> range(Index first, Index end) const;
  // The same, but stops before the encoded sizes add up to more than `max_bytes`. Returns at least
  // one entry unless the range is empty.
  std::vector<EntryPtr> range(Index first, Index end, std::uint64_t max_bytes) const;
  // The same, but appends the entries to `out`.
  void copy_range(Index first, Index end, std::uint64_t max_bytes,
                  std::vector<EntryPtr>& out) const;

  // REQUIRES: entry->index == end_index().
  void push_back(EntryPtr entry);
  // Removes the entries from `index` on, if there are any. REQUIRES: index >= first_index().
  void truncate_from(Index index);
  // Removes the entries up to and including `index`, if there are any. REQUIRES: index <=
  // last_index().
  void compact_through(Index index);
  // Removes all entries. The next entry will have the index `first`.
  void reset(Index first);

  bool operator==(const EntryList& other) const;

 private:
  static constexpr std::uint64_t kChunkEntries = 128;
  static constexpr std::uint64_t kGroupChunks = 16;
  static constexpr std::uint64_t kGroupEntries = kChunkEntries * kGroupChunks;
  // An entry's index alone decides its slot in a chunk and that chunk's slot in a group. Slots
  // below first_ are null or hold stale data. Slots from end_ on may hold stale entries while a
  // copy of the list shares the chunk.
  using Chunk = std::vector<EntryPtr>;
  using Group = std::vector<std::shared_ptr<Chunk>>;

  // Lowers `end` until the entries in [first, end) fit in `max_bytes`, and returns it. At least one
  // entry remains.
  Index cut(Index first, Index end, std::uint64_t max_bytes) const;

  std::size_t group_of(Index index) const {
    return static_cast<std::size_t>(index.value / kGroupEntries - first_.value / kGroupEntries);
  }
  static std::size_t place_of(Index index) {
    return static_cast<std::size_t>(index.value % kGroupEntries / kChunkEntries);
  }
  // Copies the group if it is shared, and resizes it to `chunks` chunks.
  Group& own_group(std::size_t number, std::size_t chunks);

  std::vector<std::shared_ptr<Group>> groups_;
  Index first_;
  Index end_;
};

}  // namespace raft
