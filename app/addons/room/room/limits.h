// The limits of a room. docs/room.md states them.
#pragma once

#include <cstddef>
#include <cstdint>

namespace room {

inline constexpr std::size_t kMostPhones = 500;
inline constexpr unsigned kMostConnections = 2000;
inline constexpr std::size_t kMostPhoneBytes = 256;
inline constexpr std::size_t kMostLecturerBytes = 4U << 20U;
inline constexpr std::size_t kMostPictureBytes = 256U << 10U;
inline constexpr std::size_t kMostAnswers = 26;
inline constexpr std::size_t kMostQuestions = 500;  // older votes are forgotten
inline constexpr std::size_t kMostWaitingActs = 64;
inline constexpr std::size_t kMostSouvenirs = 10;
inline constexpr std::size_t kMostSouvenirBytes = 3U << 20U;
inline constexpr std::uint64_t kMostSouvenirMinutes = std::uint64_t{7} * 24 * 60;
inline constexpr std::size_t kMostWaitsOfPhone = 4;

// How often something may happen: `burst` times at once, and then `per_second`.
struct Rate {
  double burst, per_second;
};
// All phones share this, because a class may share one IP address.
inline constexpr Rate kWrongCodes{60, 0.1};
inline constexpr Rate kRequestsOfPhone{60, 15};

// In seconds.
inline constexpr double kLongestWait = 20;  // a phone's request waits this long for news
inline constexpr double kPhoneGone = 45;
inline constexpr double kLecturerAway = 10;
inline constexpr double kLecturerGone = 2 * 60 * 60;

}  // namespace room
