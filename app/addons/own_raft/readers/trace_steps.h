// The steps by which TraceReader turns the lines of its files into runs, in this order.
#pragma once

#include <string>
#include <vector>

#include "app/addons/own_raft/readers/trace_lines.h"
#include "app/addons/own_raft/readers/trace_runs.h"

namespace check {

// Raft counts servers and entries from 1, but a program may count from 0 or give its servers names.
// Converts all lines to Raft's numbering, and returns remarks that describe the changes. Errors:
// kCorruption, "NAME: line N: …".
Result<std::vector<std::string>> number_from_1(std::vector<TraceFile>& files,
                                               const ServerNames& names);

// A test often prints several clusters one after the other.
// Returns the runs in the order in which they begin. Each `group` is a separate cluster. A new run
// begins at a line of kind `run`. It also begins when at least half of the known nodes, and at
// least two, start again in term 0 or as they first did, while the others take no further part. A
// killed server may print a little longer; its lines belong to the
// previous run until it starts again.
std::vector<PackedRun> split_runs(PackedTrace records);

// Gives a term to each line that has none, as far as the other lines prove it. Marks the terms that
// stay uncertain (TraceRecord::term_guessed and term_unknown).
void settle_terms(PackedTrace& run);

// Gives each message a number that is unique in the run. If each server numbers its own messages, a
// message is identified by sender and number. A receive line without a number is matched with the
// oldest unnumbered send that has the same type and nodes and does not contradict it.
void number_messages(PackedTrace& run);

}  // namespace check
