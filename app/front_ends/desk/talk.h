// A lecture without a window, for `raftarium room PLAYLIST`. The lecturer steers it from a browser.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/classroom/host/host.h"
#include "app/classroom/room/wire.h"
#include "app/pictures/scene/display_list.h"
#include "app/presenting/caption.h"
#include "app/presenting/lecture.h"
#include "app/presenting/stage.h"

namespace desk {

class Talk {
 public:
  struct Setup {
    lesson::Playlist playlist;
    // Opens a scenario or a recording.
    std::function<Result<session::Session>(const std::string&, const session::Target&)> open_run;
    std::string program;  // see host::Host::give_home()
  };
  // Opens each scene once, so that none fails before the class.
  static Result<Talk> begin(Setup setup);

  // Carries out what the lecturer's page has sent. An error becomes the notice.
  void obey(const std::string& order, host::Host& host);
  // Returns true if the wall or the notes may have changed.
  bool pass(host::Host& host, double seconds);

  const lesson::Playlist& playlist() const { return lecture_.playlist(); }
  std::size_t scene() const { return lecture_.number(); }
  const lesson::Walkthrough* walk() const { return open_.walk.get(); }
  session::Session& session() { return open_.session; }
  presenting::Secrets secrets() const;
  presenting::Board board() const { return presenting::board_of(&lecture_, walk()); }
  // REQUIRES: pass() or obey() has been called.
  const presenting::Stage& stage() const { return stage_; }
  const std::string& notice() const { return notice_; }
  std::uint64_t minutes() const { return static_cast<std::uint64_t>(seconds_) / 60; }

 private:
  struct OpenScene {
    session::Session session;
    std::unique_ptr<lesson::Walkthrough> walk;  // null unless the scene is a lesson
  };
  static Result<OpenScene> open(const Setup& setup, const presenting::SceneStart& start);
  Talk(Setup setup, OpenScene first)
      : setup_(std::move(setup)), open_(std::move(first)), lecture_(setup_.playlist) {}
  Status carry_out(const std::string& order, host::Host& host);
  Status go_to(std::size_t scene);
  Status next();
  Status back();

  Setup setup_;
  OpenScene open_;
  presenting::Lecture lecture_;
  presenting::Stage stage_;
  std::uint64_t detours_ = 0;  // host::Host::detours() when the stage was last shown
  std::uint64_t runs_ = 0;
  std::string notice_;
  bool begun_ = false;  // the clock starts with the first step
  double seconds_ = 0;
};

// These write what the lecturer's page shows.
std::string wall_svg(Talk& talk, const host::Host& host, const scene::TextMeasure& measure, float w,
                     float h);
std::string notes_html(const Talk& talk, const host::Host& host);
room::Desk desk_of(Talk& talk, const host::Host& host, const scene::TextMeasure& measure);

}  // namespace desk
