// A lecture without a window, for `raftarium room PLAYLIST`. The lecturer steers it from a browser.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "app/addons/room/host/host.h"
#include "app/addons/room/room/wire.h"
#include "app/pictures/scene/display_list.h"
#include "app/presenting/controls.h"
#include "app/presenting/idle_skip.h"
#include "app/presenting/lecture.h"
#include "app/presenting/play_pace.h"

namespace desk {

class Talk {
 public:
  // Opens each scene once, so that none fails before the class. For `program`, see
  // host::Host::give_home().
  static Result<Talk> begin(lesson::Playlist playlist, std::string program);

  // Carries out what the lecturer's page has sent. An error becomes the notice.
  void obey(const std::string& order, host::Host& host);
  // Returns true if the wall or the notes may have changed.
  bool pass(host::Host& host, double seconds);
  // Writes what the lecturer's page and the wall show. REQUIRES: pass() or obey() has been called.
  room::Desk desk(const host::Host& host, const scene::TextMeasure& measure);

  presenting::Lecture& lecture() { return lecture_; }
  presenting::Lecture::Upcoming upcoming(const host::Host& host);
  session::Session& session() { return *venue_->session(); }
  const presenting::Controls& controls() const { return controls_; }
  presenting::Controls::Context context() { return {*venue_, &lecture_, state_.playing}; }
  const presenting::Sight& sight() const { return sight_; }

  // What the lecturer has switched on, apart from the lecture's place.
  struct State {
    bool playing = false, frozen = false, black = false, ended = false;
    std::string notice{};
    double seconds = 0;  // since the first press
    std::uint64_t minutes() const { return static_cast<std::uint64_t>(seconds) / 60; }
  };
  const State& state() const { return state_; }

 private:
  // The wall has one of these for each of its shapes.
  struct Wall {
    scene::Box box;
    picture::Glide glide{};
    std::string svg{};
  };
  Talk(std::unique_ptr<presenting::OwnVenue> venue, presenting::Lecture lecture,
       std::string program)
      : venue_(std::move(venue)), lecture_(std::move(lecture)), program_(std::move(program)) {}
  Status carry_out(const std::string& order, host::Host& host);
  Status turn(const std::string& order, host::Host& host);
  Status improvise(const std::string& order, host::Host& host);
  Status run_line(const std::string& line);
  Status order_room(const std::string& order, host::Host& host);
  void draw(Wall& shape, const host::Host& host, const scene::TextMeasure& measure);

  std::unique_ptr<presenting::OwnVenue> venue_;
  presenting::Lecture lecture_;
  std::string program_;
  State state_;
  bool begun_ = false;
  presenting::Controls controls_;
  presenting::PlayPace pace_;
  presenting::IdleSkip skip_;
  presenting::Sight sight_;
  std::array<Wall, 2> walls_ = {Wall{{0, 0, 1280, 720}}, Wall{{0, 0, 1024, 768}}};
  std::string said_;         // the wall in words
  std::uint64_t jumps_ = 0;  // Lecture::jumps() at the last picture
  double undrawn_ = 0;       // seconds since then
};

// The lecturer's page. `next` is the picture of the next press as SVG, or "".
std::string notes_html(Talk& talk, const host::Host& host, const std::string& next);

}  // namespace desk
