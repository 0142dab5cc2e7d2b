// What the lecturer's program and a room say to each other. The room knows nothing of Raft: it
// shows a slide on the phones, and reports what they chose.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace room {

enum class Stand : std::uint8_t { kOpen, kClosed, kDecided };

struct Question {
  std::uint64_t id = 0;
  std::string text{};
  std::vector<std::string> answers{};
  bool second = false;  // the class votes again, after talking
  Stand stand = Stand::kOpen;
  // These stay empty until the question is decided.
  std::vector<std::uint64_t> right{};
  std::string reason{};
  bool by_run = false;                                 // the run has shown which answer is right
  std::optional<std::vector<std::string>> comments{};  // on each answer
  bool operator==(const Question&) const = default;
};

// Something that a phone may do to the cluster.
struct Offer {
  std::string line{};  // the command, which also names the offer
  std::string label{};
  std::string done{};      // "You crashed n4."
  std::uint64_t node = 0;  // the node that must be chosen first; 0: none
  std::uint64_t peer = 0;  // for a link: its other end
  bool operator==(const Offer&) const = default;
};

struct Picture {
  struct Place {
    std::uint64_t node = 0, x = 0, y = 0;
    bool operator==(const Place&) const = default;
  };
  std::string light{}, dark{};  // SVG
  std::string sentence{};
  std::uint64_t width = 0, height = 0;
  std::vector<Place> places{};
  bool operator==(const Picture&) const = default;
};

enum class GameKind : std::uint8_t { kGremlins, kSteering };

struct Game {
  std::uint64_t id = 0;
  GameKind kind = GameKind::kGremlins;
  std::uint64_t seconds = 0, seconds_left = 0;  // for gremlins
  std::vector<Offer> offers{};
  std::string outcome{};  // empty while the game lasts
  bool operator==(const Game&) const = default;
};

struct Slide {
  // A random name. Ids of questions and games count within it, so a new lecture has no old votes.
  std::string lecture{};
  std::string language{}, title{};
  Picture picture{};
  std::optional<Question> question{};
  std::optional<Game> game{};
  std::uint64_t acts_done = 0;  // the number of the last act that the picture includes
  bool home = false;            // phones get a link to the newest souvenir
  bool operator==(const Slide&) const = default;
};

// A run to take home. `page` is a whole HTML page, for a room that has no program to open `run`.
struct Souvenir {
  std::uint64_t id = 0;
  std::string run{};      // the part of a link after the '#'
  std::string program{};  // the address of the lecturer's own Raftarium page; may be empty
  std::string page{};
  std::uint64_t minutes = 0;
};

// One message from the lecturer. An empty one asks only for the report.
struct Word {
  std::optional<Slide> slide{};
  std::optional<Souvenir> souvenir{};
  bool close = false;
  std::optional<std::string> address{};  // one of Report::addresses, for the QR code
};

// The rows of a QR code, without its margin. '1' is dark.
using Qr = std::vector<std::string>;

struct Act {
  std::uint64_t number = 0;
  std::string line{};
  bool operator==(const Act&) const = default;
};

struct Report {
  std::string address{}, code{};
  Qr qr{};
  std::uint64_t phones = 0;
  std::string lecture{};  // that of the room's slide
  std::uint64_t question = 0;
  std::vector<std::uint64_t> first{}, second{};  // votes for each answer
  std::uint64_t game = 0;
  std::vector<Act> acts{};  // those after Slide::acts_done
  bool steered = false;     // a phone has taken over
  bool has_program = false;
  std::uint64_t souvenir = 0;
  std::string souvenir_address{};
  Qr souvenir_qr{};
  std::optional<std::vector<std::string>> addresses{};  // if several lead to the room
  bool operator==(const Report&) const = default;
};

}  // namespace room
