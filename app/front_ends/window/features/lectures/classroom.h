// The window's room for phones. It connects host::Host to the shown run and the open lesson.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "app/addons/room/host/host.h"

namespace ui {

class Guide;
class Lecture;
class Playback;
struct UiState;

class Classroom {
 public:
  // The arguments must outlive this object.
  Classroom(session::Session& session, UiState& state, Playback& playback, Guide& guide,
            Lecture& lecture);

  // `where` is HOST:PORT on this computer, or the lecturer's address of a room elsewhere. If it is
  // another address of the open room, the QR code gets that address. On an error nothing changes.
  Status open(const std::string& where);
  void close();
  // Null while no room is open.
  const host::Host* host() const { return host_.get(); }

  // While this is true, Show::kGame is open, and a lesson does not look for its goal.
  bool plays() const { return host_ != nullptr && host_->game() != nullptr; }

  // Call once per frame: play() after time has passed, and show() after the keys.
  void play(double seconds);
  // True while a game moves the run.
  bool busy() const { return played_; }
  void show(double seconds, const host::Shown& shown);
  // Without a second window, makes this one the wall. Does nothing while no room is open.
  void turn_to_class();

  // These return why the lecturer cannot do that now, or "".
  std::string why_closed() const;
  std::string why_no_game() const;
  std::string why_no_second_vote() const;
  // These do nothing while no room is open. An error becomes the notice.
  void switch_code();
  void vote_again();
  void switch_game(room::GameKind kind);
  // 0 minutes: the same as cancel_home().
  void give_home(std::uint64_t minutes);
  // Returns false if no run was on its way to the phones.
  bool cancel_home();
  // Returns false if the room had put nothing on the wall.
  bool put_away();

  // The tallies can still be saved after the room has closed.
  bool has_tallies() const;
  Status save_tallies(const std::string& path) const;
  // A browser keeps this over a reload. Call recall() after the room is open again.
  room::Memory memory() const;
  void recall(room::Memory memory);

 private:
  void present(const Status& done);
  void catch_up();
  void follow_host();
  void tell_home_progress();

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Guide& guide_;
  Lecture& lecture_;
  std::unique_ptr<host::Host> host_;
  host::Polls last_polls_;
  std::string told_;           // the last notice about the connection
  std::string home_told_;      // the last notice about a run to take home
  std::uint64_t detours_ = 0;  // Host::detours() at the last look
  bool played_ = false;
};

}  // namespace ui
