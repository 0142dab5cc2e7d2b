// A run as an address. All of it stands behind the '#', which no browser sends to anybody; every
// command that reads a recording reads a link, too.
#pragma once

#include <string>
#include <string_view>

#include "app/simulation/session/session.h"

namespace session {

// Mail and chat programs cut longer addresses; a file serves better then.
inline constexpr std::size_t kLongestLink = 8000;
// A page plays a run before it can show anything, and nothing else happens there meanwhile.
inline constexpr std::uint64_t kMostLinkTicks = 200'000;
// What is longer is refused before anything is read.
inline constexpr std::size_t kMostLinkBytes = 16u << 20;

// Errors: kInvalidArgument, why the run must be handed on as a file.
Status check_for_link(const Recording& recording);

// "r=…&at=event:N&tick=T": the recording, and where to stand.
std::string link_fragment(const Recording& recording, const sim::Position& at);
// `address` is that of the page, with or without a '#'.
std::string link_to(std::string_view address, const Recording& recording, const sim::Position& at);

// Whether a run stands in it: somebody's address with "#r=", or what stands behind that '#'.
bool is_link(std::string_view text);

struct LinkedRun {
  Recording recording;
  Target target;
};
// Errors, each one sentence: kCorruption (cut, or damaged), kVersion (made by a newer program),
// kInvalidArgument (check_for_link(), too long, or a moment that cannot be).
Result<LinkedRun> read_link(std::string_view text);

}  // namespace session
