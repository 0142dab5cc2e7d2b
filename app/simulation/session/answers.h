// What the user's own program was asked and answered, as records of a recording.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "app/simulation/own_core/program.h"
#include "raft/result.h"

namespace session {

// All that a recording may hold of them, not compressed. What holds nothing takes memory, too, so
// that each call and each printed line counts with some bytes more than its text.
inline constexpr std::uint64_t kMaxAnswerBytes = 1ull << 30;
inline constexpr std::uint64_t kBytesOfCall = 128, kBytesOfLine = 32;

// The records for the calls from number `from` on (the first is 0). Nothing where there is none.
std::string encode_answers(const own::Program& program, std::size_t from);

// Puts those of one record's body behind what `program` has; null: it is made. `bytes` counts them.
// Errors: kCorruption; a clause without a subject.
Status decode_answers(std::string_view body, std::shared_ptr<own::Program>& program,
                      std::uint64_t& bytes);

}  // namespace session
