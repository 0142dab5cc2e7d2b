// The window's room for phones. It connects host::Host to the shown run and the open lesson.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "app/addons/room/host/host.h"
#include "app/front_ends/window/features/lectures/phones.h"

namespace ui {

class Guide;
class Lecture;
class Playback;
struct UiState;

class Classroom final : public Phones {
 public:
  // The arguments must outlive this object.
  Classroom(session::Session& session, UiState& state, Playback& playback, Guide& guide,
            Lecture& lecture);

  Status open(const std::string& where) override;
  void close();
  // Null while no room is open.
  const host::Host* host() const { return host_.get(); }

  void play(double seconds) override;
  void show(double seconds, const sim::ClusterView& view, const presenting::Board& board,
            const presenting::Sight& sight, bool hidden) override;
  bool plays() const override { return host_ != nullptr && host_->game() != nullptr; }
  bool busy() const override { return played_; }
  double ticks_per_second() const override { return host_->game()->ticks_per_second(); }
  Wall wall() const override;
  void draw_code(const scene::Pen& pen, const scene::Box& box) const override;
  bool put_away() override;
  void turn_to_class() override;
  bool cancel_home() override;
  void add_to(presenting::Sight& sight, const Hands& hands, bool decided) const override;
  void add_to_preview(presenting::Sight& sight, const Hands& hands, bool answers) const override;
  std::optional<Votes> votes() const override;
  void add_controls(PanelContext& c, Column& column) const override;
  std::string memory() const override;
  void recall(const std::string& memory) override;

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

  // The tallies can still be saved after the room has closed.
  bool has_tallies() const;
  Status save_tallies(const std::string& path) const;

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
  bool presented_ = false;  // a class or a lecturer had a screen in the last frame
};

}  // namespace ui
