#include "raft/stored_log.h"

#include <string>

namespace raft {
namespace {

std::string printed(Index index) { return std::to_string(index.value); }

Error compacted(const EntryList& log, Index index) {
  return {Code::kNotFound, "entry " + printed(index) + " was compacted; the log starts at " +
                               printed(log.first_index())};
}

}  // namespace

Result<std::vector<EntryPtr>> stored_entries(const EntryList& log, Index first, Index end,
                                             std::uint64_t max_bytes) {
  if (first < log.first_index()) return compacted(log, first);
  if (end > log.end_index() || first > end) {
    return Error{Code::kUnavailable, "entries from " + printed(first) + " to before " +
                                         printed(end) + " were asked for; the log ends at " +
                                         printed(log.last_index())};
  }
  return log.range(first, end, max_bytes);
}

Result<Term> stored_term(const EntryList& log, Term truncated, Index index) {
  if (next_index(index) == log.first_index()) return truncated;
  if (index < log.first_index()) return compacted(log, index);
  if (!log.contains(index)) {
    return Error{Code::kUnavailable,
                 "entry " + printed(index) + " is past the log's end " + printed(log.last_index())};
  }
  return log.at(index)->term;
}

}  // namespace raft
