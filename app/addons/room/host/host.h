// The lecturer's side of a room. It shows the lecture on the phones, and brings their votes and
// acts back. The window uses it, and so does `raftarium room PLAYLIST`. Nothing here waits for the
// network, so the lecture goes on if the room fails.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/addons/room/host/detour.h"
#include "app/addons/room/host/games.h"
#include "app/addons/room/host/line.h"
#include "app/addons/room/host/packing.h"
#include "app/addons/room/host/polls.h"
#include "app/presenting/board.h"
#include "app/presenting/sight.h"
#include "app/support/words/tr.h"

namespace host {

// What the room has put on the wall.
enum class Screen : std::uint8_t { kLecture, kJoin, kGame, kHome };

// How long a lecturer can let the room keep a run.
struct HomeTime {
  std::uint64_t minutes;
  const char* label;
};
inline constexpr std::array<HomeTime, 3> kHomeTimes = {{{60, words::tr_later("an hour")},
                                                        {1440, words::tr_later("a day")},
                                                        {10080, words::tr_later("a week")}}};

struct Shown {
  const sim::ClusterView& view;  // without what a lesson hides
  presenting::Board board{};
  const presenting::Sight* sight = nullptr;  // null: the phones get no picture
  bool hidden = false;  // the wall is frozen or black, so the phones keep what they have
};

class Host {
 public:
  explicit Host(std::unique_ptr<Line> line);
  // Closes the room, which then forgets its phones and their votes.
  ~Host();
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  Host(Host&&) = delete;
  Host& operator=(Host&&) = delete;

  room::Memory memory() const;
  // Goes on with the lecture of an earlier Host. Call it before the first show().
  void recall(room::Memory memory);

  // Call these two several times a second, in this order. `run` changes when another run replaces
  // the session's. Both return true if the wall must be drawn again.
  bool play(session::Session& session, std::uint64_t run, double seconds);
  bool show(const Shown& shown, double seconds);

  // A code is shown only while it works.
  Screen screen() const;
  // Returns null until the room has answered, and while it does not.
  const room::Report* report() const { return report_ && trouble_.empty() ? &*report_ : nullptr; }
  const std::string& trouble() const { return trouble_; }
  const Polls& polls() const { return polls_; }
  const Game* game() const { return game_ ? &*game_ : nullptr; }
  bool plays(room::GameKind kind) const { return game_ && game_->kind() == kind; }
  bool steered() const {
    return report() != nullptr && report()->game == games_ && report()->steered;
  }
  std::uint64_t home_minutes() const { return home_minutes_; }
  // Says how far the run to take home is. Returns "" unless it is on its way to the wall.
  std::string home_progress() const;
  // Returns what has gone wrong since the last call, or "".
  std::string take_problem() { return std::exchange(problem_, {}); }
  // Counts the games that have ended on a branch of their own. The session may have jumped then.
  std::uint64_t detours() const { return detours_; }

  // Puts another of Report::addresses into the QR code. Returns false if it is none of them.
  bool choose_address(const std::string& address);
  // Stops what give_home() began. Returns false if nothing was on its way.
  bool cancel_home();

  // --- What the lecturer does. Each function ends what was on the wall before.
  // Shows the QR code, or puts it away if it is shown.
  void switch_code(session::Session& session);
  // These return why the phones cannot do that now, or "". It is also the error of the next two.
  std::string why_no_game() const;
  std::string why_no_second_vote() const;
  Status vote_again(session::Session& session);
  // Begins the game, or ends it if it is played. In a lesson, or in the past of a run, the game
  // gets a branch, and the run returns to this moment afterwards. Do not let a lesson look for its
  // goal while there is a game().
  Status switch_game(room::GameKind kind, session::Session& session, bool in_lesson);
  // Begins to send the shown run to the room. Its code takes the wall when the room has it, but
  // waits for a later game or vote. `program` is the address of the lecturer's Raftarium page, or
  // "". Errors: the run is too long, or the room does not answer. take_problem() has later ones.
  Status give_home(session::Session& session, std::uint64_t minutes, const std::string& program);
  // Gives the wall back to the lecture. Returns false if the lecture had it already.
  bool put_away(session::Session& session);

 private:
  room::Slide slide_of(const Shown& shown);
  bool listen();
  bool leave_out_what_failed(const Error& error);
  bool follow_home();
  void drop_game(session::Session& session);
  std::uint64_t open_vote() const;

  std::unique_ptr<Line> line_;
  std::string name_;
  Screen screen_ = Screen::kJoin;
  Polls polls_;
  std::optional<Game> game_;
  std::optional<Detour> detour_;
  std::uint64_t games_ = 0, detours_ = 0, run_ = 0, acts_done_ = 0;
  sim::Position played_to_;
  // A run to take home passes through these three in turn.
  std::optional<Packing> packing_;
  std::optional<room::Souvenir> souvenir_;  // until the room has it
  bool home_waits_ = false;                 // until the wall is free
  std::uint64_t souvenir_tries_ = 0;
  std::uint64_t vote_before_home_ = 0;  // open_vote() when give_home() was called
  std::uint64_t souvenirs_ = 0, home_minutes_ = 0;
  std::optional<room::Report> report_;
  std::string trouble_, problem_;
  std::optional<std::string> address_;  // the lecturer's choice
  room::Slide sent_;
  std::optional<room::Slide> held_;                    // while the lecture is hidden
  bool sent_souvenir_ = false, sent_picture_ = false;  // what the last word had
  double without_pictures_ = 0;                        // seconds until the next try
  bool pictures_refused_ = false;
  bool waiting_ = false;
  double since_word_ = 1, since_picture_ = 1;
};

}  // namespace host
