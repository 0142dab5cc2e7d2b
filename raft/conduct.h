// Encodes a core's "conduct" as bytes: all the state that decides its future behaviour. `raftarium
// explore` uses these bytes to recognise a state that it has already seen.
#pragma once

#include <cstdint>
#include <string>

#include "raft/message.h"

namespace raft {

class Raft;

// Two cores with equal bytes answer every call in the same way, as long as no tick passes. The
// bytes leave out timers, random numbers, Config, and state that only observers see. `names`
// renames the nodes, so that the search can match clusters that differ only in node ids. REQUIRES:
// the core has no Ready, and node ids are at most 9. Its log is not damaged, and it has no lease
// reads and no limits in bytes.
void append_conduct(const Raft& core, const NodeNames& names, std::string& out);

void append_bytes(const Message& message, const NodeNames& names, std::string& out);
void append_bytes(const Entry& entry, const NodeNames& names, std::string& out);
// Appends the number with seven bits in each byte, lowest bits first.
void append_number(std::uint64_t number, std::string& out);

}  // namespace raft
