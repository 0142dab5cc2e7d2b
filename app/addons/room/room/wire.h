// The JSON that a room reads and writes. docs/formats.md has its version.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/addons/room/room/slide.h"
#include "raft/result.h"

namespace room {

inline constexpr std::uint64_t kWireVersion = 1;

// What a phone sends.
struct Knock {
  std::string code{};
};
struct Vote {
  std::uint64_t question = 0;
  bool second = false;
  std::uint64_t answer = 0;
};
struct Choice {
  std::uint64_t game = 0;
  std::string line{};
};

// What a phone gets. `slide` lacks the SVG, and has only this phone's offers.
struct PhoneState {
  std::string token{};
  std::uint64_t version = 0, changes = 0, picture = 0;
  std::string address{}, code{};
  bool away = false;
  Slide slide{};
  std::optional<std::uint64_t> first{}, second{};  // its own votes
  std::uint64_t class_right = 0, class_votes = 0;  // once the question is decided
  std::string did{};
  bool steers = false, steered = false;
  std::string home{};
};

// What the lecturer's page gets from a room that plays a playlist itself.
struct Desk {
  std::uint64_t version = 0;
  bool plays = false, has_program = false;
  std::string language{};
  std::string wall{}, narrow_wall{};  // SVG, for 16:9 and for 4:3
  std::string said{};                 // what the wall shows, for screen readers
  std::string notes{};                // HTML
  std::string tallies{};              // CSV
  bool operator==(const Desk&) const = default;
};
struct Order {
  std::string order{};
};

// The votes for one time that a question was asked.
struct Poll {
  std::string lesson{}, title{};  // the lesson's name and its title
  std::uint64_t index = 0;        // lesson::Predict::index
  Question question{};            // with its right answers, decided or not
  std::vector<std::uint64_t> first{}, second{};

  std::uint64_t votes_now() const;
};
// What a lecturer's browser keeps over a reload, to go on with the same phones and votes.
struct Memory {
  std::vector<Poll> polls{};
  std::string lecture{};                   // Slide::lecture; empty if the room is closed
  std::uint64_t games = 0, souvenirs = 0;  // the last ids
  bool invites = false;                    // the wall shows the room's code
};

struct Complaint {
  std::string error{};
};

// These exist for the types above, and for Word and Report.
template <class Message>
std::string to_json(const Message& message);
// Errors: kInvalidArgument, naming the field; kVersion.
template <class Message>
Result<Message> from_json(std::string_view text);

}  // namespace room
