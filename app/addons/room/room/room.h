// The rules of a room: who is in it, and what each phone may choose. It has no socket and no clock.
// Callers pass the time in seconds.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/addons/room/room/limits.h"
#include "app/addons/room/room/slide.h"

namespace room {

enum class Refusal : std::uint8_t {
  kNone,
  kWrongCode,
  kTooManyGuesses,
  kFull,
  kUnknownPhone,
  kTooFast,
  kNotOffered,
  kTooLate,
};

class Budget {
 public:
  explicit Budget(Rate rate) : rate_(rate), left_(rate.burst) {}
  bool has_some(double now);
  void spend() { --left_; }

 private:
  Rate rate_;
  double left_, at_ = 0;
};

using Ballot = std::array<std::optional<std::uint8_t>, 2>;  // the first and the second vote

struct Phone {
  double seen = 0;
  Budget requests{kRequestsOfPhone};
  std::map<std::uint64_t, Ballot> ballots{};  // by question
  std::uint64_t game = 0;                     // the last game in which it acted
  std::string did{};
  std::uint64_t changes = 0;
};

// The offer that makes a phone the one that steers.
inline constexpr std::string_view kTakeOver = "take over";

class Room {
 public:
  struct Setup {
    std::string address;  // what phones open; it ends in '/'
    std::string key;
    bool has_program = false;
    std::function<std::uint64_t()> random;  // nobody may be able to predict it
    std::function<Qr(const std::string&)> qr;
    std::vector<std::string> addresses{};  // the lecturer may choose `address` among these
  };
  explicit Room(Setup setup);

  const std::string& address() const { return setup_.address; }
  const std::vector<std::string>& addresses() const { return setup_.addresses; }
  const std::string& code() const { return code_; }
  bool is_key(std::string_view key) const;
  // Changes whenever all phones should look again.
  std::uint64_t version() const { return version_; }
  // Forgets what has expired. Call it about once a second.
  void pass(double now);

  // --- The lecturer
  Report hear(Word word, double now);

  // --- Phones
  struct Joined {
    Refusal refusal = Refusal::kNone;
    std::string token{};
  };
  // `code` is the four digits, or the longer pass from the QR code.
  Joined join(std::string_view code, double now);
  // Call this first for each request of a phone.
  Refusal greet(const std::string& token, double now);
  bool knows(const std::string& token) const { return phones_.contains(token); }
  // These REQUIRE knows().
  const Phone& phone(const std::string& token) const { return phones_.at(token); }
  Refusal vote(const std::string& token, std::uint64_t question, bool second, std::uint64_t answer);
  Refusal act(const std::string& token, std::uint64_t game, std::string_view line);
  std::vector<Offer> offers_for(const std::string& token) const;
  bool steers(const std::string& token) const { return token == steerer_; }

  const Slide& slide() const { return slide_; }
  bool steered() const { return !steerer_.empty(); }
  bool lecturer_away() const { return away_; }
  std::uint64_t picture_number() const { return picture_number_; }
  // Counts the votes for each answer of the slide's question.
  std::vector<std::uint64_t> count(bool second) const;

  // --- Runs to take home
  struct Kept {
    std::string name, lecture;
    std::uint64_t id = 0;
    std::string run, program;
    std::shared_ptr<const std::string> page;
    double until = 0;
    Qr qr;
  };
  const Kept* kept(std::string_view name) const;
  // Returns this lecture's newest run, or null.
  const Kept* newest_kept() const;
  std::string address_of(const Kept& kept) const { return address() + "r/" + kept.name; }

 private:
  std::string secret(std::size_t letters) const;
  void begin_again();
  void move_to(const std::string& chosen);
  void show(Slide slide);
  void keep(Souvenir souvenir, double now);
  bool is_taken(const Offer& offer) const;

  Setup setup_;
  std::string code_, pass_;
  Qr qr_;
  Budget guesses_{kWrongCodes};
  std::map<std::string, Phone> phones_;  // by token
  Slide slide_;
  std::uint64_t version_ = 0, picture_number_ = 0;
  std::vector<Act> acts_;
  std::uint64_t last_act_ = 0;
  std::string steerer_;
  std::optional<double> heard_;  // when the lecturer last spoke
  bool away_ = false;
  std::vector<Kept> kept_;
};

}  // namespace room
