// Stores the calls to the user's program and its answers as records of a recording.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "app/simulation/own_core/program.h"
#include "raft/result.h"

namespace session {

// The limit for all calls and answers in a recording, before compression. Each call and each
// printed line counts with a fixed overhead, because even an empty one takes memory.
inline constexpr std::uint64_t kMaxAnswerBytes = 1ull << 30;
inline constexpr std::uint64_t kBytesOfCall = 128, kBytesOfLine = 32;

// Returns the records for the calls from index `from` on.
std::string encode_answers(const own::Program& program, std::size_t from);

// Appends the calls of one record to `program`, and creates the program if it is null. Adds their
// size to `bytes`. Errors: kCorruption; the caller adds the file and the offset to the message.
Status decode_answers(std::string_view body, std::shared_ptr<own::Program>& program,
                      std::uint64_t& bytes);

}  // namespace session
