// Encodes a run as a URL. The run comes after the '#', which browsers do not send to servers. Every
// command that reads a recording also reads a link.
#pragma once

#include <string>
#include <string_view>

#include "app/simulation/session/session.h"

namespace session {

// Mail and chat programs truncate URLs with more characters than this. Such a run is better shared
// as a file.
inline constexpr std::size_t kLongestLink = 8000;
// The web page freezes while it replays a link's run, so the length of that run is limited.
inline constexpr std::uint64_t kMostLinkTicks = 200'000;
// The longest sentence that a link carries, in bytes.
inline constexpr std::size_t kMostSentenceBytes = 300;
// Longer links are refused before they are decoded.
inline constexpr std::size_t kMostLinkBytes = 16u << 20;

// Checks that the run can be shared as a link. Errors: kInvalidArgument, with the reason.
Status check_for_link(const Recording& recording);

// Returns the part of a link after the '#', in the form "r=…&at=event:N&tick=T". It holds the
// recording and the position to show.
std::string link_fragment(const Recording& recording, const sim::Position& at);
// `address` is the page's URL, with or without a '#'. `sentence` says what to look at.
std::string link_to(std::string_view address, const Recording& recording, const sim::Position& at,
                    std::string_view sentence = {});
// Append it to a link, and the window opens the run in Step.
inline constexpr std::string_view kLinkIntoStep = "&mode=step";
// Errors: kInvalidArgument if the sentence is too long.
Status check_sentence(std::string_view sentence);

// Whether the text holds a run: a URL with "#r=", or only the part after the '#'.
bool is_link(std::string_view text);

struct LinkedRun {
  Recording recording;
  Target target;
  std::string sentence{};  // a stranger's bytes; may be empty
  bool into_step = false;
};
// Errors: kCorruption (cut or damaged), kVersion (made by a newer program), or kInvalidArgument
// (too long, an impossible position, or refused by check_for_link()).
Result<LinkedRun> read_link(std::string_view text);

}  // namespace session
